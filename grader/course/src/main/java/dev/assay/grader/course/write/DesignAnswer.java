package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.DesignHistory;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.intake.Documents;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A student's design answer as markers read it.
 *
 * @param displaced the files of earlier versions that the newest one lacks
 */
public record DesignAnswer(Documents newest, Documents displaced) {
    private static final Documents NONE = new Documents("", new TreeMap<>(), new TreeMap<>());
    private static final Documents NOT_STORED = new Documents(
            "",
            new TreeMap<>(),
            new TreeMap<>(Map.of(
                    "a design answer",
                    "an earlier release did not store it; restore its download and run `assay class update`,"
                            + " or for GitHub use `assay class export --code`")));

    /** Loads the versions. One that is not stored is among the omitted files. */
    public static DesignAnswer of(DesignHistory.Versions versions, ClassStore store) {
        Documents newest = joined(versions.newest(), store);
        Documents displaced = versions.earlier().stream()
                .map(digest -> joined(List.of(digest), store).lackingIn(newest))
                .reduce(NONE, Documents::over);
        return new DesignAnswer(newest, displaced);
    }

    /** An answer without earlier versions. */
    public static DesignAnswer of(Documents only) {
        return new DesignAnswer(only, NONE);
    }

    /** The files of several versions, newest first. A newer file replaces an older one with the same name. */
    public static Documents joined(List<String> digests, ClassStore store) {
        return digests.stream()
                .map(digest -> store.designAnswers().find(digest).orElse(NOT_STORED))
                .reduce(NONE, Documents::over);
    }

    /** The files of all versions. */
    public Documents whole() {
        return newest.over(displaced);
    }
}
