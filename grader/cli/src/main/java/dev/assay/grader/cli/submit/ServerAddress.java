package dev.assay.grader.cli.submit;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.input.io.Loopback;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;

/** The origin of a server that may get a token: HTTPS, or plain HTTP on this machine. Each has one spelling. */
public final class ServerAddress {
    private static final int MAX_PORT = 65_535;

    private final String origin;

    private ServerAddress(String origin) {
        this.origin = origin;
    }

    /**
     * Checks an address. The messages do not repeat it, because it may contain a password or a personal link.
     *
     * @throws SubmitFailure if it is no origin, or would send the token unencrypted
     */
    public static ServerAddress of(String text) throws SubmitFailure {
        URI url;
        try {
            url = new URI(text.strip());
        } catch (URISyntaxException _) {
            throw malformed();
        }
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        if (!scheme.matches("https?") || url.getHost() == null || url.getPort() > MAX_PORT || hasMoreThanOrigin(url)) {
            throw malformed();
        }
        boolean isPlain = scheme.equals("http");
        if (isPlain && !Loopback.isHostOf(url)) {
            throw SubmitFailure.nothingSubmitted(
                    ExitCode.USAGE,
                    "the server's address starts with http://, so others on the network could read your token and"
                            + " your code. Use its https:// address.");
        }
        boolean hasDefaultPort = url.getPort() == -1 || url.getPort() == (isPlain ? 80 : 443);
        return new ServerAddress(
                scheme + "://" + url.getHost().toLowerCase(Locale.ROOT) + (hasDefaultPort ? "" : ":" + url.getPort()));
    }

    private static boolean hasMoreThanOrigin(URI url) {
        return url.getRawUserInfo() != null
                || !url.getRawPath().matches("/?")
                || url.getRawQuery() != null
                || url.getRawFragment() != null;
    }

    private static SubmitFailure malformed() {
        return SubmitFailure.nothingSubmitted(
                ExitCode.USAGE, "the server's address must look like https://labs.example.edu, without a path.");
    }

    /** @param path starts with a slash, and is already encoded */
    URI at(String path) {
        return URI.create(origin + path);
    }

    @Override
    public String toString() {
        return origin;
    }
}
