package dev.assay.grader.intake;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file anywhere in a submission.
 *
 * @param archive the path of the archive that is its tree, with a slash at its end; empty for the submission itself
 */
record SubmittedFile(FileTree tree, String archive, FileTree.Entry entry) {
    /** Its path in the submission, which may lead through archives. */
    String place() {
        return archive + entry.path();
    }

    /** Its place, safe to print. */
    String shown() {
        return SubmissionPaths.shown(place());
    }

    String name() {
        return entry.path().substring(entry.path().lastIndexOf('/') + 1);
    }

    /** Whether an editor or a build has probably made it. It is never graded, and matters only if a class has no other work. */
    boolean isByproduct() {
        boolean isUpload = name().equals(".java")
                || (Archives.isNamedLikeOne(name()) && !name().startsWith("._"))
                || (SubmissionPaths.isSource(name()) && name().startsWith("#"));
        return entry.kind() == FileTree.Kind.SKIPPED || (IgnoredNames.isFile(name()) && !isUpload);
    }

    /** Whether its name has a class's name as a word, in any case. */
    boolean isNamedAfter(String type) {
        String name = LabClasses.simpleName(type).toLowerCase(Locale.ROOT);
        String own = name().toLowerCase(Locale.ROOT);
        return own.contains(name)
                && Pattern.compile("(?<!\\p{L})" + Pattern.quote(name) + "(?!\\p{L})")
                        .matcher(own)
                        .find();
    }

    /** Its contents; empty if it is too large or cannot be read. A file that is graded is read again, with the reason. */
    Optional<byte[]> peek(int maxBytes) {
        try {
            return entry.kind() == FileTree.Kind.FILE ? tree.read(entry, maxBytes) : Optional.empty();
        } catch (IOException | Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            return Optional.empty();
        }
    }
}
