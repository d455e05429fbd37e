package dev.assay.grader.core.score;

import dev.assay.grader.input.io.JarDigest;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a grade depends on besides the submission. The same submission under the same identity gets the same score.json,
 * to the byte, so these inputs and the submission's digest are the key under which a grade may be remembered.
 *
 * @param labDigest SHA-256 over the lab (manifest, names and bytes of its classes) and over the chance that its tests
 *     are run under, 64 hexadecimal digits; the root seed cannot be learned from it
 * @param graderVersion release and digest of the grader: {@code 0.1.0+} and twelve hexadecimal digits over the classes
 *     that decide a grade and the names, with their versions, of the libraries that they use
 * @param jdk version of the Java runtime and who built it: {@code 25.0.3+9-LTS (Eclipse Adoptium)}; the child's and
 *     ours are the same
 * @param overrides what the instructor wants otherwise than the lab states it, for people; part of the lab's digest
 * @param skeletonDigest see {@link Lab#skeletonDigest}; empty for a score of Assay 0.7.0 or earlier
 */
public record GradeInputs(
        String labDigest, String graderVersion, String jdk, Optional<String> overrides, Optional<String> skeletonDigest) {
    private static final int VERSION_DIGITS = 12;
    private static final String OURS = "assay-";
    private static final String CORE = "assay-grader-core";
    /** The grader's jars that have a say in a grade. The others print, publish, or are there for the compiler. */
    private static final List<String> DECIDING = List.of(
            "archunit", "assay-exam", "assay-grader-input", "assay-grader-bytecode", "assay-grader-sandbox", CORE,
            "assay-grader-rules", "assay-grader-reports", "gson");

    /** The inputs that were stored under this {@link #labKey}, without the description of the overrides. */
    public static GradeInputs ofKey(String labKey, String graderVersion, String jdk) {
        String[] digests = labKey.split("/", 2);
        Optional<String> skeleton = digests.length == 2 ? Optional.of(digests[1]) : Optional.empty();
        return new GradeInputs(digests[0], graderVersion, jdk, Optional.empty(), skeleton);
    }

    /** The digests of the lab and of its skeleton as one text, under which scores are stored and work is queued. */
    public String labKey() {
        return labDigest + skeletonDigest.map(digest -> "/" + digest).orElse("");
    }

    /**
     * The identity of an examination.
     *
     * @param graderVersion as {@link #graderVersion(Installation)} has found it
     * @param request what is asked
     */
    public static GradeInputs of(String graderVersion, ExaminationRequest request) {
        return new GradeInputs(
                labDigest(request.lab(), request.rootSeed(), request.seedFactor()),
                graderVersion,
                "%s (%s)".formatted(System.getProperty("java.runtime.version"), System.getProperty("java.vendor")),
                request.lab().overrides().map(Overrides::words),
                Optional.of(request.lab().skeletonDigest()));
    }

    /** The digest of a lab under the chance of every examination for which nobody states another. */
    public static String standardLabDigest(Lab lab) {
        return labDigest(lab, ExaminationRequest.STANDARD_ROOT_SEED, 1);
    }

    static String labDigest(Lab lab, long rootSeed, int seedFactor) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(lab.digest().getBytes(StandardCharsets.US_ASCII));
        digest.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(rootSeed)
                .putInt(seedFactor)
                .array());
        return HexFormat.of().formatHex(digest.digest());
    }

    /**
     * Which grader this is; reads its jars. The command line and what publishes are left out, as they decide nothing
     * about a grade, so that a package for a platform is the same grader as the checkout that it was made of; so are
     * dates and packing, which differ between two builds of the same sources.
     *
     * @param installation where the grader lies
     * @throws UncheckedIOException if a jar of the grader cannot be read
     */
    public static String graderVersion(Installation installation) {
        SortedMap<String, Path> jars = new TreeMap<>();
        // A package may lack JUnit 5, whose version follows from the release.
        installation.childJars().stream().filter(jar -> !LabTools.isReplaceable(jar)).forEach(jar -> jars.put(name(jar), jar));
        installation.lib().stream()
                .filter(jar -> DECIDING.stream().anyMatch(name -> name(jar).startsWith(name + "-")))
                .forEach(jar -> jars.put(name(jar), jar));
        MessageDigest digest = Sha256.newDigest();
        String release = "";
        try {
            for (Path jar : jars.values()) {
                Sha256.addPart(digest, name(jar).getBytes(StandardCharsets.UTF_8));
                if (name(jar).startsWith(OURS)) {
                    JarDigest.update(digest, jar, "");
                }
                if (name(jar).startsWith(CORE + "-")) {
                    release = name(jar).substring(CORE.length() + 1).replaceFirst("\\.jar$", "");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a jar of the grader cannot be read; rebuild Assay", e);
        }
        return release + "+" + HexFormat.of().formatHex(digest.digest()).substring(0, VERSION_DIGITS);
    }

    /** Whether {@code newer} has the same lab, and the same skeleton if these inputs record one. */
    public boolean hasSameLabAs(GradeInputs newer) {
        return labDigest.equals(newer.labDigest)
                && (skeletonDigest.isEmpty() || skeletonDigest.equals(newer.skeletonDigest));
    }

    /** Which inputs are known to differ in {@code newer}, such as "the lab, Java"; empty if none does. */
    public String differenceTo(GradeInputs newer) {
        List<String> others = new ArrayList<>();
        if (!labDigest.equals(newer.labDigest)) {
            others.add("the lab");
        }
        if (skeletonDigest.isPresent() && !skeletonDigest.equals(newer.skeletonDigest)) {
            others.add("the lab's skeleton");
        }
        if (!graderVersion.equals(newer.graderVersion)) {
            others.add("the grader");
        }
        if (!jdk.equals(newer.jdk)) {
            others.add("Java");
        }
        return String.join(", ", others);
    }

    private static String name(Path jar) {
        return jar.getFileName().toString();
    }
}
