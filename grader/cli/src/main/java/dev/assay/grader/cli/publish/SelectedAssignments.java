package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.LabFolders;
import java.util.List;
import java.util.stream.Stream;

/** Reads the arguments of a command that publishes a course's assignments. */
final class SelectedAssignments {
    private SelectedAssignments() {}

    /**
     * The assignments that a command's arguments select. The id of a lab that is no entry itself selects all of the lab's
     * assignments, or stays as it is if there are none.
     *
     * @throws InvalidLab if an assignment is named after another lab
     */
    static List<String> of(CourseFile file, LabFolders labs, List<String> arguments) {
        file.nameCollision(labs.ids()).ifPresent(message -> {
            throw new InvalidLab(List.of(message));
        });
        List<String> names = arguments.stream()
                .flatMap(one -> file.select(one).isEmpty() ? Stream.of(one) : file.select(one).stream())
                .distinct()
                .toList();
        LabNames.meant(labs, names.stream().map(file::labOf).toList());
        return names;
    }
}
