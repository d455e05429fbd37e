package dev.assay.grader.intake;

import dev.assay.grader.io.JavaLexer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a lab expects in a submission. Classes are top-level types with their qualified names.
 *
 * @param all the classes of a solution, as far as they are known
 * @param assigned those that students have to write or change
 * @param skeleton the starter code by class; empty if the lab was installed without it
 */
public record LabClasses(
        NavigableSet<String> all, NavigableSet<String> assigned, NavigableMap<String, SourceFile> skeleton) {
    static final LabClasses UNKNOWN = new LabClasses(new TreeSet<>(), new TreeSet<>(), new TreeMap<>());

    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    /** Whether a text declares a type of this simple name anywhere, even in a comment or among prose. */
    public static boolean hasDeclaration(String text, String name) {
        return text.contains(name)
                && Pattern.compile("\\b(?:class|interface|enum|record)[\\s\\h]++" + Pattern.quote(name)
                                + "\\b[\\s\\h]*+(?:[{<(\\\\]|extends|implements)")
                        .matcher(text)
                        .find();
    }

    /** The skeleton's source of a class; empty if it has none. */
    String skeletonText(String type) {
        return skeleton.containsKey(type) ? skeleton.get(type).text() : "";
    }

    /** Whether a source has the skeleton's code, and so none of the student's work. */
    boolean isSkeleton(Project.Source source) {
        return source.outline().qualifiedTypes().stream()
                .filter(skeleton::containsKey)
                .anyMatch(type -> source.hasCode(skeleton.get(type).text()));
    }

    /**
     * The skeleton's files that a submission lacks, and that its sources or the tests refer to. A submission without any
     * of the lab's classes gets none.
     *
     * @param used the classes that the tests need
     */
    public List<SourceFile> lackedBy(List<SourceFile> files, Collection<String> used) {
        NavigableMap<String, SourceFile> absent = new TreeMap<>(skeleton);
        boolean isOfLab = false;
        for (SourceFile file : files) {
            List<String> types = SourceOutline.of(file.path(), file.text()).qualifiedTypes();
            isOfLab |= types.stream().anyMatch(all::contains);
            absent.entrySet()
                    .removeIf(one -> types.contains(one.getKey())
                            || ("/" + file.path()).endsWith("/" + simpleName(one.getKey()) + ".java"));
        }
        List<SourceFile> lacked = new ArrayList<>();
        for (Deque<SourceFile> unread = new ArrayDeque<>(files); isOfLab && !unread.isEmpty() && !absent.isEmpty(); ) {
            Set<String> words = JavaLexer.words(unread.pop().text()).collect(Collectors.toSet());
            for (String type : List.copyOf(absent.keySet())) {
                if (used.contains(type) || words.contains(simpleName(type))) {
                    lacked.add(absent.remove(type));
                    unread.add(lacked.getLast());
                }
            }
        }
        return lacked;
    }
}
