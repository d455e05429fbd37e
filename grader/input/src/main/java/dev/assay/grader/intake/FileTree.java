package dev.assay.grader.intake;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.List;
import java.util.Optional;

/**
 * Files under names, wherever they come from. Listing does not read contents, and only what is asked for is read.
 */
interface FileTree extends AutoCloseable {
    /** What stands under a name. */
    enum Kind {
        /** Bytes. */
        FILE,
        /** A symbolic link, never followed. */
        LINK,
        /** A folder that this account may not list. */
        UNREADABLE,
        /** A commit's reference to another repository, whose files are not in the commit. */
        SUBMODULE,
        /** Anything else: a pipe, a device. */
        OTHER,
        /** A folder that was not looked into; its path ends with a slash. */
        SKIPPED
    }

    /**
     * A name and what stands under it. Folders have no entry of their own.
     *
     * @param path with slashes, relative to the top; not checked
     * @param kind what stands there
     */
    record Entry(String path, Kind kind) {}

    /**
     * All entries, in any order.
     *
     * @throws Rejected if there are too many, or they contradict each other
     * @throws IOException if the tree cannot be read
     */
    List<Entry> entries() throws IOException, Rejected;

    /**
     * Writes the contents of a file to a stream.
     *
     * @param entry one of the {@link #entries}, of kind FILE
     * @return false if the file was not kept or exceeds {@code maxBytes}; part of it may have been written then
     * @throws Rejected if what is there is not what the listing said
     * @throws IOException if it cannot be read
     */
    boolean copy(Entry entry, long maxBytes, OutputStream out) throws IOException, Rejected;

    /** The contents of a file, as for {@link #copy}; empty if it has more than {@code maxBytes}. */
    default Optional<byte[]> read(Entry entry, int maxBytes) throws IOException, Rejected {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return copy(entry, maxBytes, out) ? Optional.of(out.toByteArray()) : Optional.empty();
    }

    /** The paths of Java sources in the build folders that {@link #entries} has skipped, as far as they are cheap to find. */
    default List<String> sourcesInBuildFolders() {
        return List.of();
    }

    /** The first bytes of a file; none if they cannot be read without the rest, or not at all. */
    default byte[] head(Entry entry) {
        return new byte[0];
    }

    /**
     * Opens an archive in this tree for random access. The caller closes it.
     *
     * @param budget is charged if the archive has to be copied to a temporary file
     * @return empty if it has more than {@code maxBytes}
     */
    default Optional<SeekableByteChannel> open(Entry entry, long maxBytes, UnpackBudget budget)
            throws IOException, Rejected {
        ScratchFile scratch = new ScratchFile();
        boolean isCopied = false;
        try {
            isCopied = copy(entry, maxBytes, budget.counting(scratch));
            return isCopied ? Optional.of(scratch.channel()) : Optional.empty();
        } catch (UnpackBudget.Exhausted e) {
            throw e.rejection();
        } finally {
            if (!isCopied) {
                scratch.close();
            }
        }
    }

    /** Copies a stream and returns the number of bytes read; stops as soon as that exceeds {@code maxBytes}. */
    static long transfer(InputStream in, long maxBytes, OutputStream out) throws IOException {
        byte[] buffer = new byte[8192];
        long total = 0;
        while (total <= maxBytes) {
            int length = in.read(buffer, 0, (int) Math.min(buffer.length, maxBytes - total + 1));
            if (length < 0) {
                break;
            }
            out.write(buffer, 0, length);
            total += length;
        }
        return total;
    }

    @Override
    default void close() throws IOException {}
}
