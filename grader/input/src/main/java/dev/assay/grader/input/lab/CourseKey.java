package dev.assay.grader.input.lab;

import dev.assay.grader.input.io.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What only the instructors of a course know. The schedules of hidden tests derive from it, so whoever has Assay and a
 * lab's sources still cannot tell which schedules a grade is made of. Neither the key nor a seed can be learned from
 * anything that this class gives away as text.
 */
public final class CourseKey {
    /** What the key's file is called, unless staff choose another name. */
    public static final String USUAL_NAME = "course.key";

    /** As many as come out of the HMAC: a shorter key would be the weakest part. */
    static final int LEAST_BYTES = 32;

    private static final int MOST_BYTES = 4096;
    private static final String CONSTRUCTION = "HmacSHA256";
    private static final String SEED = "assay/course-key/v1/root-seed/";
    private static final String FINGERPRINT = "assay/course-key/v1/fingerprint";

    private final SecretKeySpec key;

    private CourseKey(byte[] bytes) {
        this.key = new SecretKeySpec(bytes, CONSTRUCTION);
    }

    /** A file that cannot be a course's key. The message says what to do, and nothing of what is in the file. */
    public static final class Unfit extends Exception {
        private static final long serialVersionUID = 1;

        Unfit(Path file, String what) {
            super("the course key %s %s".formatted(file, what));
        }
    }

    /**
     * Reads a key. White space around it does not count, so an editor's line end changes nothing.
     *
     * @param file at least {@value #LEAST_BYTES} bytes that nobody can guess
     * @throws Unfit if there is no such file, or it is too short, too long, or everybody on the machine can read it
     */
    public static CourseKey read(Path file) throws Unfit {
        String word = Shell.SH.quote(file);
        String remedy = "create one with `openssl rand -hex %d > %s && chmod 600 %s`"
                .formatted(LEAST_BYTES, word, word);
        if (!Files.exists(file)) {
            throw new Unfit(file, "does not exist; " + remedy);
        }
        try {
            PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
            if (view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
                throw new Unfit(file,
                        "is readable by every user of this machine; run `chmod 600 %s`, and create a new key if "
                        .formatted(word) + "others may have read it");
            }
            if (!Files.isRegularFile(file) || Files.size(file) > MOST_BYTES) {
                throw new Unfit(file, "must be a regular file of at most %d bytes; %s".formatted(MOST_BYTES, remedy));
            }
            byte[] bytes = stripped(Files.readAllBytes(file));
            if (bytes.length < LEAST_BYTES) {
                throw new Unfit(file, bytes.length == 0
                        ? "is empty; " + remedy
                        : "has %d bytes, but needs at least %d random bytes; %s".formatted(
                                bytes.length, LEAST_BYTES, remedy));
            }
            return new CourseKey(bytes);
        } catch (IOException e) {
            throw new Unfit(file, "cannot be read; give the user who runs the grader permission to read it");
        }
    }

    private static byte[] stripped(byte[] bytes) {
        // Every byte is one character of Latin-1, so nothing is lost on the way.
        return new String(bytes, StandardCharsets.ISO_8859_1).strip().getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * What the schedules of a lab's hidden tests derive from: the first eight bytes of HMAC-SHA-256 (RFC 2104) under
     * the key, over a label and the lab's id.
     */
    public long rootSeed(String labId) {
        return ByteBuffer.wrap(hmac(SEED + labId)).getLong();
    }

    /** Tells keys apart: 64 hexadecimal digits, of which the key cannot be learned. */
    public String fingerprint() {
        return HexFormat.of().formatHex(hmac(FINGERPRINT));
    }

    private byte[] hmac(String text) {
        try {
            Mac mac = Mac.getInstance(CONSTRUCTION);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException | InvalidKeyException e) {
            throw new AssertionError("every JDK has HMAC-SHA-256, and it takes any key", e);
        }
    }

    /** Says nothing of the key. */
    @Override
    public String toString() {
        return "a course key";
    }
}
