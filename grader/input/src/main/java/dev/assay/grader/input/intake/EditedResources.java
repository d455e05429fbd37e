package dev.assay.grader.input.intake;

import dev.assay.exam.protocol.ExaminationOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that an upload has changed or added in {@code src/main/resources}, which grading ignores.
 *
 * @param ofCourse reads the course's public resources and working files, by their paths
 * @param published the {@link ResourceVersions} that the course has published, including earlier ones
 */
record EditedResources(Supplier<Map<String, byte[]>> ofCourse, Set<String> published) {
    private static final String FOLDER = "main/resources/";
    private static final Pattern LEFTOVER = Pattern.compile(".*(\\.(bak|orig|sw[op]|iml)|:Zone\\.Identifier)");
    private static final Pattern DOTFILE = Pattern.compile(
            "([^./][^/]*/)*\\.(?!DS_Store|git|keep|directory|localized|classpath|project|editorconfig|idea|vscode|nfs)\\p{L}[^/]*(?<!~)");
    private static final int MAX_NAMED = 10;
    private static final int MAX_PUBLISHED_BYTES = 64 << 20;

    /** A warning that names those files of the graded project; empty if there are none. */
    Optional<Diagnostic> in(List<SubmittedFile> upload, Choice.Found found, Inventory inventory) {
        String beside = found.root().replaceFirst("main/java/$", "");
        List<String> archives =
                found.sources().stream().map(one -> one.file().archive()).toList();
        List<SubmittedFile> resources = SubmittedFile.all(upload)
                .filter(file -> archives.contains(file.archive()) && ("/" + file.path()).contains("/" + FOLDER))
                .filter(file -> beside.isEmpty() || file.path().startsWith(beside + FOLDER))
                .filter(file -> (!file.entry().isByproduct() || isOrdinaryDotfile(file))
                        && !LEFTOVER.matcher(file.path()).matches())
                .toList();
        Map<String, byte[]> originals = resources.isEmpty() ? Map.of() : ofCourse.get();
        List<String> edited = resources.stream()
                .filter(file -> Stream.of(name(file), ExaminationOrder.WORKING_FILE + "src/" + FOLDER + name(file))
                        .filter(originals::containsKey)
                        .allMatch(key -> differs(file, originals.get(key), inventory)))
                .filter(file -> !wasPublished(file, inventory))
                .map(file -> SubmissionPaths.shown(name(file)))
                .sorted()
                .toList();
        if (edited.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.warning(
                "",
                IntakeReport.EDITED_RESOURCES
                        + String.join(", ", edited.subList(0, Math.min(edited.size(), MAX_NAMED)))
                        + (edited.size() > MAX_NAMED ? " and %d more".formatted(edited.size() - MAX_NAMED) : "")));
    }

    /** Intake passes over all dotfiles, but one such as {@code .env} can be a resource. */
    private static boolean isOrdinaryDotfile(SubmittedFile file) {
        return DOTFILE.matcher(name(file)).matches();
    }

    private static String name(SubmittedFile file) {
        return SubmissionPaths.canonical(
                file.path().substring(("/" + file.path()).indexOf("/" + FOLDER) + FOLDER.length()));
    }

    private boolean wasPublished(SubmittedFile file, Inventory inventory) {
        return !published.isEmpty()
                && inventory.contents(List.of(file), 1, MAX_PUBLISHED_BYTES).values().stream()
                        .anyMatch(bytes -> published.contains(ResourceVersions.of(name(file), bytes)));
    }

    /** Other line endings at most double a file, so a larger one need not be read. */
    private static boolean differs(SubmittedFile file, byte[] original, Inventory inventory) {
        return inventory.contents(List.of(file), 1, 2 * original.length + 2).values().stream()
                .noneMatch(bytes -> ResourceVersions.of("", bytes).equals(ResourceVersions.of("", original)));
    }
}
