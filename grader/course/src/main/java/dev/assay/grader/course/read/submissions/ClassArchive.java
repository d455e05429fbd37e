package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The archive that a platform gives for a whole class: larger than any submission, so it is unpacked to the disk. */
final class ClassArchive {
    private static final long MOST_BYTES = 8L << 30;
    private static final int MOST_NAME_BYTES = 255;
    /** Google Drive divides what is large: {@code drive-download-20261009T201533Z-001.zip}, {@code ...-002.zip}. */
    static final Pattern PART = Pattern.compile("(.+-\\d{8}T\\d{6}Z-(?:\\d+-)?)\\d{3}\\.zip");

    private final TemporaryFolder temporary;
    private final Remarks remarks;
    private long left = MOST_BYTES;

    ClassArchive(TemporaryFolder temporary, Remarks remarks) {
        this.temporary = temporary;
        this.remarks = remarks;
    }

    /**
     * Unpacks it, with all its parts if it has several.
     *
     * @return the folder that it was unpacked into
     * @throws UnusableDataException if it cannot be read
     */
    Path unpack(Path archive) throws IOException, UnusableDataException {
        Path folder = temporary.folder();
        for (Path part : parts(archive)) {
            unpack(part, folder);
        }
        return folder;
    }

    private List<Path> parts(Path archive) throws IOException {
        Matcher part = PART.matcher(archive.getFileName().toString());
        if (!part.matches()) {
            return List.of(archive);
        }
        try (Stream<Path> beside = Files.list(archive.toAbsolutePath().getParent())) {
            List<Path> parts = beside.filter(one -> {
                Matcher other = PART.matcher(one.getFileName().toString());
                return other.matches() && other.group(1).equals(part.group(1));
            }).sorted().toList();
            if (parts.size() > 1) {
                remarks.say("%s is one of %d parts; all parts were read".formatted(
                        archive.getFileName(), parts.size()));
            }
            return parts;
        }
    }

    private void unpack(Path archive, Path folder) throws IOException, UnusableDataException {
        try (ZipFile file = opened(archive)) {
            for (Enumeration<? extends ZipEntry> all = file.entries(); all.hasMoreElements(); ) {
                ZipEntry entry = all.nextElement();
                // Some tools of Windows write backslashes throughout.
                String name = entry.getName().indexOf('/') < 0 ? entry.getName().replace('\\', '/') : entry.getName();
                Path target;
                try {
                    target = folder.resolve(name).normalize();
                } catch (InvalidPathException e) {
                    remarks.say(name, "skipped, because the file name is not valid on this system");
                    continue;
                }
                if (!target.startsWith(folder) || isTooLong(target)) {
                    remarks.say(name, "skipped, because the file name is not valid on this system");
                } else if (!target.equals(folder)) {
                    unpack(file, entry, name.endsWith("/"), target);
                }
            }
        } catch (ZipException e) {
            throw new UnusableDataException(
                    "%s is not a readable zip file (%s); download it again, or unpack it and pass the folder"
                    .formatted(archive, e.getMessage()));
        }
    }

    private void unpack(ZipFile file, ZipEntry entry, boolean isFolder, Path target) throws IOException {
        try {
            if (isFolder) {
                temporary.write(() -> Files.createDirectories(target));
                return;
            }
            temporary.write(() -> {
                Files.createDirectories(target.getParent());
                Files.createFile(target);
            });
        } catch (FileAlreadyExistsException e) {
            remarks.say(entry.getName(), "in the archive twice; the first entry is used");
            return;
        }
        // Without the option to create it: if the folder is being deleted, the file must not come back.
        try (InputStream in = new Bounded(file.getInputStream(entry));
                OutputStream out = Files.newOutputStream(target, StandardOpenOption.WRITE)) {
            in.transferTo(out);
        }
    }

    /** Whether a disk cannot have such a name. Students choose names, and one is no reason to grade nobody. */
    private static boolean isTooLong(Path path) {
        return StreamSupport.stream(path.spliterator(), false)
                .anyMatch(name -> name.toString().getBytes(StandardCharsets.UTF_8).length > MOST_NAME_BYTES);
    }

    /** Names are in UTF-8, or as Windows packs them. */
    private static ZipFile opened(Path zip) throws IOException {
        try {
            return new ZipFile(zip.toFile());
        } catch (ZipException e) {
            return new ZipFile(zip.toFile(), Charset.forName("IBM850"));
        }
    }

    /** Ends with an error when more comes than a class can have handed in, or when the program ends. */
    private final class Bounded extends FilterInputStream {
        Bounded(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            return count(super.read(), 1);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = super.read(bytes, offset, length);
            return count(read, read);
        }

        private int count(int result, int bytes) throws IOException {
            temporary.mustBeOpen();
            left -= Math.max(0, bytes);
            if (left < 0) {
                throw new IOException("the unpacked submissions exceed the limit of %d GiB".formatted(MOST_BYTES >> 30));
            }
            return result;
        }
    }
}
