package dev.assay.grader.input.io;

import java.net.URI;
import java.util.regex.Pattern;

/** Recognizes the addresses of this machine, which are the only ones that Assay reaches with plain HTTP. */
public final class Loopback {
    private static final Pattern HOST = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private Loopback() {}

    /** Whether an address names this machine. No name is looked up. */
    public static boolean isHostOf(URI address) {
        return address.getHost() != null && HOST.matcher(address.getHost()).matches();
    }
}
