package dev.assay.grader.authoring.importer.files;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the files whose names say that they are not for students, such as {@code FeeHiddenTest.java} and {@code
 * grading/FeeTest.java}. A word that the solution uses is the subject of the assignment instead: with a class {@code
 * SecretSanta}, the name {@code SecretSantaTest} says nothing.
 */
public final class HiddenNames {
    /** Anything but letters, and the places before the capitals in {@code feeTest} and {@code XMLTest}. */
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})");

    private static final Pattern TELLING = Pattern.compile("(?:auto|tests?)?(hidden|secret|grading)(?:test|case)?s?");

    private static final Pattern PRIVATE_TEST = Pattern.compile("(?i)\\bprivate ?tests?\\b");

    private final Set<String> ofClasses;
    private final Set<String> ofPackages;

    public HiddenNames(List<JavaFile> solution) {
        ofClasses = solution.stream()
                .flatMap(JavaFile::simpleNames)
                .flatMap(HiddenNames::words)
                .collect(Collectors.toSet());
        ofPackages = solution.stream()
                .flatMap(file -> words(folder(file.source().path())))
                .collect(Collectors.toSet());
    }

    /** Whether the name of a file, or of a folder on its path from the project, says that it is hidden. */
    public boolean select(String path) {
        String folder = folder(path);
        // Tests are in the solution's packages, so those excuse a folder. They do not excuse a file's own name.
        Stream<String> inFolders = words(folder).filter(word -> !ofPackages.contains(word));
        return Stream.concat(inFolders, words(path.substring(folder.length())))
                        .anyMatch(word -> !ofClasses.contains(word))
                || Stream.of(path.split("/", -1)).anyMatch(HiddenNames::saysPrivateTest);
    }

    /** Elsewhere the word usually means the modifier, as in {@code PrivateFieldsTest}. */
    private static boolean saysPrivateTest(String name) {
        return PRIVATE_TEST
                .matcher(String.join(" ", WORD_BOUNDARY.split(name, -1)))
                .find();
    }

    private static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Which of the words hidden, secret and grading a name has. */
    private static Stream<String> words(String name) {
        return WORD_BOUNDARY
                .splitAsStream(name)
                .map(word -> TELLING.matcher(word.toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(word -> word.group(1));
    }
}
