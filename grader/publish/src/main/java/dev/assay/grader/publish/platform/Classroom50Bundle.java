package dev.assay.grader.publish.platform;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * An assignment's autograder for Classroom 50. Everybody can read it and it runs in the student's own repository, so it
 * has the public tests only, and what it says is practice.
 */
public final class Classroom50Bundle {
    /** What Classroom 50 takes at most. */
    private static final int MOST_BYTES = 10 * 1024 * 1024;

    private final Installation installation;

    /** By path. The labs of a course share most jars, and compressing those is nearly all of the work. */
    private final Map<String, UncompressedJar> jars = new HashMap<>();

    private record UncompressedJar(ByteBuffer original, byte[] bytes, long packedBytes) {}

    public Classroom50Bundle(Installation installation) {
        this.installation = installation;
    }

    /**
     * Writes the assignment's folder, over what was published there before.
     *
     * @throws IOException if it cannot be written
     */
    public static void write(Bundle bundle, Path folder) throws IOException {
        BuiltProgram.forget(folder.resolve(BuiltProgram.FOLDER));
        bundle.writeFolder(folder);
    }

    /**
     * The files of the assignment's folder.
     *
     * @throws UserFacingException if they are more than Classroom 50 takes
     */
    public Bundle of(Lab lab) throws IOException {
        if (lab.stated().checkstyle().isPresent()) {
            throw new UserFacingException(("Classroom 50 accepts at most %d MB, which is too little for Checkstyle. Remove that rule from %s,"
                    + " or grade the repositories with `assay class update`").formatted(MOST_BYTES >> 20, lab.manifest().id()), null);
        }
        Bundle program = new Bundle();
        new BuiltProgram(installation).addForFoldersTo(program, BuiltProgram.FOLDER, lab).addPublic(installation, lab);
        Bundle bundle = withJarsUncompressed(program);
        bundle.add("autograder.py", PackageTemplate.text("classroom50-autograder.py", lab.manifest()));
        long bytes = packedBytes(bundle);
        if (bytes > MOST_BYTES) {
            throw new UserFacingException(("the bundle for %s is %d bytes, but Classroom 50 accepts at most %d. Mockito and AssertJ's soft assertions"
                    + " need 8 MB. Do without them or without large files, or grade the repositories with `assay class update`")
                    .formatted(lab.manifest().id(), bytes, MOST_BYTES), null);
        }
        return bundle;
    }

    /** A jar compresses each class separately. The platform's .tar.gz is smaller if it can compress them together. */
    private Bundle withJarsUncompressed(Bundle program) throws IOException {
        Bundle bundle = new Bundle();
        for (var item : program.items().entrySet()) {
            String path = item.getKey();
            byte[] bytes = item.getValue().bytes();
            if (item.getValue().isExecutable()) {
                bundle.addProgram(path, bytes);
            } else {
                bundle.add(path, isProgramJar(path) ? jar(path, bytes).bytes() : bytes);
            }
        }
        return bundle;
    }

    private static boolean isProgramJar(String path) {
        return path.matches(BuiltProgram.FOLDER + "(lib|box|junit)/[^/]*\\.jar");
    }

    private UncompressedJar jar(String path, byte[] original) throws IOException {
        UncompressedJar jar = jars.get(path);
        if (jar == null || !jar.original().equals(ByteBuffer.wrap(original))) {
            byte[] bytes = uncompressed(path, original);
            jar = new UncompressedJar(ByteBuffer.wrap(original), bytes, deflatedBytes(List.of(bytes)));
            jars.put(path, jar);
        }
        return jar;
    }

    private static byte[] uncompressed(String path, byte[] jar) throws IOException {
        // The grader never loads the classes of the test process, which has its own copy of their jar.
        boolean isOfGrader = path.startsWith(BuiltProgram.FOLDER + "lib/");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar));
                ZipOutputStream out = new ZipOutputStream(bytes)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (isOfGrader && entry.getName().startsWith("dev/assay/exam/child/")) {
                    continue;
                }
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                in.transferTo(out);
            }
        }
        return bytes.toByteArray();
    }

    /** The platform packs the folder into a .tar.gz, whose size this comes close to. */
    private long packedBytes(Bundle bundle) throws IOException {
        long ofJars = 0;
        List<byte[]> others = new ArrayList<>();
        for (var item : bundle.items().entrySet()) {
            if (isProgramJar(item.getKey())) {
                ofJars += jars.get(item.getKey()).packedBytes();
            } else {
                others.add(item.getValue().bytes());
            }
        }
        return ofJars + deflatedBytes(others);
    }

    private static long deflatedBytes(List<byte[]> files) throws IOException {
        Deflater deflater = new Deflater();
        try (DeflaterOutputStream out = new DeflaterOutputStream(OutputStream.nullOutputStream(), deflater)) {
            for (byte[] file : files) {
                out.write(file);
            }
            out.finish();
            return deflater.getBytesWritten();
        } finally {
            deflater.end();
        }
    }
}
