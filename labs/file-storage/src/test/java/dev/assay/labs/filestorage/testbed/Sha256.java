package dev.assay.labs.filestorage.testbed;

import dev.assay.labs.filestorage.Digest;
import dev.assay.simulator.fuel.Fuel;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;

/** The JDK's SHA-256. Its work is counted as the caller's. */
public final class Sha256 implements Digest {
    private static final int BYTES_A_STEP = 4;
    /** Cloning it is faster than looking up the algorithm. */
    private static final MessageDigest EMPTY = newDigest();

    @Override
    public String sha256(byte[] data, int from, int to) {
        Objects.checkFromToIndex(from, to, data.length);
        Fuel.charge(1 + (to - from) / BYTES_A_STEP);
        try {
            MessageDigest digest = (MessageDigest) EMPTY.clone();
            digest.update(data, from, to - from);
            return HexFormat.of().formatHex(digest.digest());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 cannot be cloned", e);
        }
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
