package dev.assay.simulator.fuel.library.junit;

import dev.assay.simulator.fuel.Chance;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/** {@code java.security.SecureRandom} with reproducible values, which come from the test's seed. */
public class SecureRandom extends Random {
    private static final long serialVersionUID = 1;
    private static final Set<String> ALGORITHMS =
            Set.of("DRBG", "SHA1PRNG", "NATIVEPRNG", "NATIVEPRNGBLOCKING", "NATIVEPRNGNONBLOCKING");

    public SecureRandom() {}

    public SecureRandom(byte[] seed) {
        Objects.requireNonNull(seed);
    }

    public static SecureRandom getInstanceStrong() {
        return new SecureRandom();
    }

    public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
        if (!ALGORITHMS.contains(algorithm.toUpperCase(Locale.ROOT))) {
            throw new NoSuchAlgorithmException(algorithm.concat(" SecureRandom not available"));
        }
        return new SecureRandom();
    }

    /** As in the JDK, a seed only adds to the randomness, so equal seeds do not give equal values. */
    @Override
    public synchronized void setSeed(long seed) {
        super.setSeed(seed ^ Chance.next());
    }

    public void setSeed(byte[] seed) {
        setSeed(seed.length);
    }

    public byte[] generateSeed(int sizeBytes) {
        if (sizeBytes < 0) {
            throw new IllegalArgumentException("numBytes cannot be negative");
        }
        byte[] seed = new byte[sizeBytes];
        nextBytes(seed);
        return seed;
    }
}
