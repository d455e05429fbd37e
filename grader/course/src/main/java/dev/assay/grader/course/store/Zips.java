package dev.assay.grader.course.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Packs the sources of a submission, or its traces, into one value. */
final class Zips {
    private Zips() {}

    static <T> byte[] pack(Collection<T> files, Function<T, String> name, Function<T, byte[]> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (T file : files) {
                zip.putNextEntry(new ZipEntry(name.apply(file)));
                zip.write(content.apply(file));
                zip.closeEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
        return bytes.toByteArray();
    }

    /** The contents by name, in the order in which they were packed. */
    static Map<String, byte[]> unpack(byte[] bytes) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException(
                    "a submission or trace in the grade database is corrupt: %s. %s"
                            .formatted(e.getMessage(), StoreCheck.REMEDY),
                    e);
        }
        return files;
    }
}
