package dev.assay.grader.input.intake;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is graded: Java sources, and nothing else of what was handed in.
 *
 * @param files the sources, sorted by path, at least one
 * @param ignored paths of what else was found (tests, build files, class files, skipped folders with a slash at the
 *     end), sorted; nobody has read them, and their names can be anything
 * @param notes what its author should know about what was taken and what not, as warnings
 * @param digest SHA-256 over paths and texts of the sources, 64 hexadecimal digits
 */
public record SubmittedSources(List<SourceFile> files, List<String> ignored, List<Diagnostic> notes, String digest) {
    /** What the paths of the student's tests start with. Only a lab with goals takes in tests. */
    public static final String TEST_ROOT = "src/test/java/";

    /** The warning about a source with undecodable bytes. Stored scores are recognized by it, so it must not change. */
    public static final String UNDECODABLE =
            "is not UTF-8, so some characters of its code are lost; save the file as UTF-8, and check them";

    /** Copies the lists. */
    public SubmittedSources {
        files = List.copyOf(files);
        ignored = List.copyOf(ignored);
        notes = List.copyOf(notes);
    }

    /** A submission of these sources, in any order. */
    public static SubmittedSources of(List<SourceFile> files, List<String> ignored) {
        List<SourceFile> sorted =
                files.stream().sorted(Comparator.comparing(SourceFile::path)).toList();
        return new SubmittedSources(sorted, ignored.stream().sorted().toList(), List.of(), SourceDigests.of(sorted));
    }

    /** The submission without its tests; this object if it has none. It has no files if only tests were submitted. */
    public SubmittedSources program() {
        List<SourceFile> program = files.stream().filter(file -> !file.path().startsWith(TEST_ROOT)).toList();
        return program.size() == files.size() ? this : of(program, ignored).noting(notes);
    }

    /** The student's tests and their helper classes, sorted by path. Each path starts with {@link #TEST_ROOT}. */
    public List<SourceFile> tests() {
        return files.stream().filter(file -> file.path().startsWith(TEST_ROOT)).toList();
    }

    /** The same submission with files of the skeleton that it lacks, and a warning for each. */
    public SubmittedSources withSkeleton(List<SourceFile> added) {
        return of(Stream.concat(files.stream(), added.stream()).toList(), ignored).noting(Stream.concat(
                notes.stream(),
                added.stream().map(file -> Diagnostic.warning(file.path(), "was not submitted, so the skeleton's file was used")))
                .toList());
    }

    /** These sources, and those of an earlier submission that none of them replaces by its path or its classes. */
    public SubmittedSources over(SubmittedSources earlier) {
        Set<String> replaced = files.stream().flatMap(SubmittedSources::names).collect(Collectors.toSet());
        Stream<SourceFile> kept = earlier.files.stream().filter(file -> names(file).noneMatch(replaced::contains));
        return of(Stream.concat(files.stream(), kept).toList(), List.of());
    }

    private static Stream<String> names(SourceFile file) {
        return Stream.concat(
                Stream.of(SubmissionPaths.folded(file.path())),
                SourceOutline.of(file.path(), file.text()).qualifiedTypes().stream());
    }

    /** The notes, and a warning for each source with undecodable bytes outside its comments. */
    public List<Diagnostic> warnings() {
        return Stream.concat(notes.stream(), files.stream().flatMap(file -> SourceText.firstUndecodable(file.text()).stream()
                        .map(token -> new Diagnostic(file.path(), token.line(), 0, Diagnostic.Severity.WARNING, UNDECODABLE))))
                .toList();
    }

    /** The same submission, of which this is to be said. */
    SubmittedSources noting(List<Diagnostic> said) {
        return new SubmittedSources(files, ignored, said, digest);
    }
}
