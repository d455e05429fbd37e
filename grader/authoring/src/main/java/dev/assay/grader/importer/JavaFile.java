package dev.assay.grader.importer;

import dev.assay.grader.intake.SourceOutline;
import dev.assay.grader.pack.JUnitSources.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A source of a project, and what its words say about it before anything is compiled. */
final class JavaFile {
    private static final Pattern TEST_IMPORT = Pattern.compile(
            " import (static )?(org \\. (junit|assertj|hamcrest|mockito)|net \\. jqwik|junit \\. framework|com \\. google \\. common \\. truth) ");
    private static final Pattern TEST = Pattern.compile(
            " (@ (\\w+ \\. )*(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|Theory|Property|Example)"
                    + "|extends (junit \\. framework \\. )?TestCase) ");

    private final Source source;
    private final SourceOutline outline;
    private final Set<String> words = new HashSet<>();

    /** The tokens outside comments and literals, each between two spaces. */
    private final String code;

    /** A source that is at {@code place}, which ends with its file name. */
    JavaFile(String place, String text) {
        outline = SourceOutline.of(text);
        StringBuilder tokens = new StringBuilder(" ");
        SourceOutline.tokens(text, token -> {
            words.add(token);
            tokens.append(token).append(' ');
        });
        code = tokens.toString();
        String folder =
                outline.packageName().isEmpty() ? "" : outline.packageName().replace('.', '/') + "/";
        source = new Source(folder + place.substring(place.lastIndexOf('/') + 1), place, text);
    }

    Source source() {
        return source;
    }

    List<String> types() {
        return outline.qualifiedTypes();
    }

    boolean importsTestLibrary() {
        return TEST_IMPORT.matcher(code).find();
    }

    boolean declaresTests() {
        return TEST.matcher(code).find();
    }

    /** Whether it is written for Gradescope, which shows students results but never a test's source. */
    boolean hasGradedTests() {
        return words.contains("GradedTest");
    }

    /** Whether it extends or implements a type of another file, or is annotated with one. */
    boolean inheritsFrom(JavaFile other) {
        return uses(other)
                && other.outline.types().stream()
                        .anyMatch(type -> Pattern.compile(
                                        " (extends|implements[^{]*?|@) (\\w+ \\. )*" + Pattern.quote(type) + " ")
                                .matcher(code)
                                .find());
    }

    /** Whether it names a type of another file, in code or, for reflection, in a string. */
    boolean uses(JavaFile other) {
        String theirs = other.outline.packageName();
        boolean names = other.outline.types().stream().anyMatch(words::contains)
                && (theirs.equals(outline.packageName())
                        || (!theirs.isEmpty() && code.contains(" " + theirs.replace(".", " . ") + " . ")));
        return names
                || other.types().stream()
                        .anyMatch(type -> source.text().contains('"' + type + '"')
                                || source.text().contains('"' + type + '#'));
    }

    boolean declaresSameTypeAs(JavaFile other) {
        return source.path().equals(other.source.path()) || types().stream().anyMatch(other.types()::contains);
    }

    /** Those of the candidates that the roots use, directly or through other candidates, in their order. */
    static List<JavaFile> usedBy(Collection<JavaFile> roots, List<JavaFile> candidates) {
        List<JavaFile> users = new ArrayList<>(roots);
        List<JavaFile> unused = new ArrayList<>(candidates);
        for (int i = 0; i < users.size(); i++) {
            List<JavaFile> used = unused.stream().filter(users.get(i)::uses).toList();
            unused.removeAll(used);
            users.addAll(used);
        }
        return without(candidates, unused);
    }

    static List<JavaFile> without(List<JavaFile> files, Collection<JavaFile> excluded) {
        Set<JavaFile> out = new HashSet<>(excluded);
        return files.stream().filter(file -> !out.contains(file)).toList();
    }

    static List<Source> sources(List<JavaFile> files) {
        return files.stream().map(JavaFile::source).toList();
    }
}
