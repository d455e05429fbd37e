package dev.assay.grader.intake;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the helpers of a student's tests in a submission without Maven's folders, where they lie among the program. */
final class TestHelpers {
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    private TestHelpers() {}

    /** The files, with those moved to the tests that the tests name and the lab's classes do not, even indirectly. */
    static List<SourceFile> separated(List<SourceFile> files, Set<String> labClasses) {
        Map<String, SourceOutline> outlines = new HashMap<>();
        files.forEach(file -> outlines.put(file.path(), SourceOutline.of(file.path(), file.text())));
        Map<Boolean, List<SourceFile>> byIsTest = files.stream()
                .collect(Collectors.partitioningBy(file -> file.path().startsWith(SubmittedSources.TEST_ROOT)));
        List<SourceFile> program = byIsTest.get(false);
        List<SourceFile> ofLab = program.stream()
                .filter(file -> !Collections.disjoint(outlines.get(file.path()).qualifiedTypes(), labClasses))
                .toList();
        Set<String> helpers = named(byIsTest.get(true), program, outlines);
        helpers.removeAll(named(ofLab, program, outlines));
        ofLab.forEach(file -> helpers.remove(file.path()));
        Set<String> taken = files.stream().map(SourceFile::path).collect(Collectors.toCollection(HashSet::new));
        return files.stream()
                .map(file -> helpers.contains(file.path()) && taken.add(SubmittedSources.TEST_ROOT + file.path())
                        ? SourceFile.of(SubmittedSources.TEST_ROOT + file.path(), file.text())
                        : file)
                .toList();
    }

    /** The paths of the candidates whose classes some sources name, directly or through other candidates. */
    private static Set<String> named(
            List<SourceFile> sources, List<SourceFile> candidates, Map<String, SourceOutline> outlines) {
        Set<String> paths = new HashSet<>();
        for (Deque<SourceFile> unread = new ArrayDeque<>(sources); !unread.isEmpty(); ) {
            Set<String> words = WORD.matcher(unread.pop().text())
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
            for (SourceFile file : candidates) {
                if (!Collections.disjoint(words, outlines.get(file.path()).types()) && paths.add(file.path())) {
                    unread.add(file);
                }
            }
        }
        return paths;
    }
}
