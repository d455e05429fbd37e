package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.Fact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What an instructor should know about a download: what was passed over, and what it does not say. */
final class Remarks {
    private final Set<String> sentences = new LinkedHashSet<>();
    private final Map<String, Set<String>> things = new TreeMap<>();
    private final Set<String> problems = new HashSet<>();
    private final List<Fact> skipped = new ArrayList<>();

    /** Something that is said once, however often it is found. */
    synchronized void say(String sentence) {
        sentences.add(sentence);
    }

    /**
     * Something that is said of many things in one sentence.
     *
     * @param what the end of the sentence, behind their names
     */
    synchronized void say(String thing, String what) {
        things.computeIfAbsent(what, unused -> new LinkedHashSet<>()).add(thing);
    }

    /** The same for something that the calculation also reports, as a problem. */
    synchronized void sayOfProblem(String thing, String what) {
        say(thing, what);
        problems.add(what);
    }

    /** Reports an entry that was not read although it may be a student's work, and keeps it as a fact. */
    synchronized void skip(String entry, String why) {
        say(entry, why);
        skipped.add(new Fact("entry:" + skipped.size(), Fact.Kind.SKIPPED_ENTRY, entry));
    }

    synchronized List<Fact> skipped() {
        return List.copyOf(skipped);
    }

    /** All sentences. */
    synchronized List<String> all(boolean includesProblems) {
        List<String> all = new ArrayList<>(sentences);
        things.forEach((what, names) -> {
            if (includesProblems || !problems.contains(what)) {
                all.add(String.join(", ", names) + ": " + what);
            }
        });
        return all;
    }
}
