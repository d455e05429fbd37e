package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Bulk;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Pattern;

/** The message digests of a JUnit lab, which include SHA-3 and aliases such as {@code SHA1}. */
@InPlaceOf("java/security/MessageDigest")
public final class TestDigests {
    /** For any other name, the JDK would load all security providers. */
    private static final Pattern KNOWN =
            Pattern.compile("(?i)MD5|SHA(-?1)?|SHA(3-|-?)(224|256|384|512)|SHA-?512/(224|256)");

    private static final int STEPS = 600;
    private static final int BYTES = 500;

    private TestDigests() {}

    public static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
        Fuel.charge(STEPS, BYTES);
        if (!KNOWN.matcher(algorithm).matches()) {
            throw new NoSuchAlgorithmException(Bulk.made(algorithm + " MessageDigest not available"));
        }
        return MessageDigest.getInstance(algorithm);
    }
}
