package dev.assay.grader.intake;

import java.util.Arrays;
import java.util.Optional;

/** Recognizes the files of one submission by their content, and limits how many of them are read. */
final class FileReading {
    private static final int MAX_READ_BYTES = 32 << 20;

    private final IntakeLimits limits;

    /** Separate, so that a folder full of data cannot keep the sources from being read. */
    private final Allowance forSources = new Allowance();

    private final Allowance forOthers = new Allowance();

    /** What a file turned out to be. */
    sealed interface Content {}

    record Text(SourceText text, SourceOutline outline) implements Content {}

    enum Opaque implements Content {
        ARCHIVE,
        BINARY,
        /** Too large, damaged, or beyond the limit on reading. */
        UNREAD
    }

    private static final class Allowance {
        int files;
        long bytes;
    }

    FileReading(IntakeLimits limits) {
        this.limits = limits;
    }

    Content of(SubmittedFile file) {
        boolean isSource = SubmissionPaths.isSource(file.name());
        Content content = read(file, isSource, isSource ? forSources : forOthers);
        // Opening it as an archive tells the student what is wrong with it.
        boolean isCode = content instanceof Text text && !text.outline().types().isEmpty();
        return !isCode && Archives.isNamedLikeOne(file.name()) ? Opaque.ARCHIVE : content;
    }

    private Content read(SubmittedFile file, boolean isSource, Allowance used) {
        if (++used.files > limits.entries() || used.bytes > MAX_READ_BYTES) {
            return Opaque.UNREAD;
        }
        Optional<byte[]> bytes = file.peek(limits.sourceBytes());
        used.bytes += bytes.map(some -> some.length).orElse(limits.sourceBytes());
        byte[] head = bytes.map(some -> Arrays.copyOf(some, Math.min(some.length, Archives.BLOCK_BYTES)))
                .orElseGet(() -> file.tree().head(file.entry()));
        if (Archives.startsLikeOne(head)) {
            return Opaque.ARCHIVE;
        }
        if (bytes.isEmpty()) {
            return Opaque.UNREAD;
        }
        if (!isSource && !SourceText.isText(head)) {
            return Opaque.BINARY;
        }
        SourceText text = SourceText.of(bytes.get());
        boolean mayBeCode =
                isSource || (text.text().contains("{") && !text.text().startsWith("<"));
        return new Text(text, mayBeCode ? SourceOutline.of(file.name(), text.text()) : SourceOutline.UNKNOWN);
    }
}
