package dev.assay.grader.course.update;

import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.submissions.UploadFinder;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Stores uploads in the form in which releases up to 0.12.0 stored them without a course file. Such rows still count. */
public final class CommandLineRows {
    private CommandLineRows() {}

    /** Stores the uploads as a run, and returns its number. */
    public static long store(Imports imports, UploadFinder finder, String name, Optional<ZoneId> zone) {
        List<Result> received = imports.receive(finder, name);
        return Imports.add(
                imports.book(),
                new Reading(
                        Source.of(imports.labId(), Source.Role.COMMAND, name, zone),
                        Imports.facts(finder, received),
                        received.stream()
                                .filter(one -> one.status() != Status.MISSING)
                                .map(Result::submission)
                                .toList()));
    }
}
