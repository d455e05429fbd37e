package dev.assay.grader.input.intake;

import dev.assay.grader.input.io.UserPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A submission that is named {@code git:DIR@REF}.
 *
 * @param folder DIR as it was written
 * @param top the top folder of the repository that DIR is in
 * @param below the names of the folders from the top down to DIR; empty if DIR is the top
 */
record GitLocation(String folder, String ref, Path top, List<String> below) {
    static final String PREFIX = "git:";

    /** Parses {@code git:DIR@REF}. Both DIR and REF may contain an {@code @}. */
    static GitLocation of(String name) throws Rejected {
        String text = name.substring(PREFIX.length());
        for (int at = text.lastIndexOf('@'); at > 0; at = text.lastIndexOf('@', at - 1)) {
            String folder = text.substring(0, at);
            String ref = text.substring(at + 1);
            if (Files.isDirectory(UserPath.of(folder))) {
                if (ref.isEmpty() || ref.startsWith("-") || ref.chars().anyMatch(Character::isISOControl)) {
                    throw Rejected.usage("%s does not specify a revision; use git:DIR@REF, like git:%s@HEAD"
                            .formatted(name, folder));
                }
                return inRepository(folder, ref);
            }
        }
        throw Rejected.usage(
                text.indexOf('@') < 0
                        ? "%s does not specify a revision; use git:DIR@REF, like git:%s@HEAD".formatted(name, text)
                        : "%s refers to a folder that does not exist; use git:DIR@REF".formatted(name));
    }

    private static GitLocation inRepository(String folder, String ref) {
        Path start = UserPath.of(folder);
        boolean isBare = Files.isDirectory(start.resolve("objects")) && Files.exists(start.resolve("HEAD"));
        List<String> below = new ArrayList<>();
        for (Path top = start.toAbsolutePath().normalize(); top != null && !isBare; top = top.getParent()) {
            if (Files.exists(top.resolve(".git"), LinkOption.NOFOLLOW_LINKS)) {
                return new GitLocation(folder, ref, below.isEmpty() ? start : top, List.copyOf(below));
            }
            below.addFirst(String.valueOf(top.getFileName()));
        }
        return new GitLocation(folder, ref, start, List.of());
    }

    /** The same folder at another revision, as a path for {@link Intake#read}. */
    String at(String revision) {
        return PREFIX + folder + "@" + revision;
    }

    GitRepository open(IntakeLimits limits) throws Rejected {
        return new GitRepository(at(ref), top, limits.gitTime());
    }

    /** The id of the {@code tree} or {@code commit} that REF names. */
    String resolve(GitRepository repository, String type) throws IOException, Rejected {
        Optional<String> id = repository.resolve(ref + "^{" + type + "}");
        if (id.isPresent()) {
            return id.get();
        }
        String revision = SubmissionPaths.shown(ref);
        String problem = repository
                .lastError()
                .map(error -> "the revision \"%s\" cannot be read (git: %s)".formatted(revision, error))
                .orElse("there is no revision \"%s\" in this repository".formatted(revision));
        throw Rejected.usage(at(ref) + ": " + problem);
    }

    Rejected notInRevision() {
        return Rejected.usage(("%s: the repository %s has no folder %s in this revision; commit the folder, or give the"
                        + " path of a clone")
                .formatted(at(ref), top, String.join("/", below)));
    }
}
