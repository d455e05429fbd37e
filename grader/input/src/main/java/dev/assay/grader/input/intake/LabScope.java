package dev.assay.grader.input.intake;

import dev.assay.grader.input.intake.Project.Source;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the intake looks for.
 *
 * @param studentPackage the lab's package; empty if every source counts as the lab's
 * @param classes for a JUnit lab, its classes; a project that has one of them is the lab's, with all its sources
 * @param takesTests whether the student's tests are part of the submission
 * @param tested the classes that belong to the program even if their source has tests
 */
record LabScope(String studentPackage, Set<String> classes, boolean takesTests, Set<String> tested, LabClasses lab) {
    boolean isInPackageFolder(String path) {
        return ("/" + path).contains("/" + studentPackage.replace('.', '/') + "/");
    }

    /** Whether a file's path alone suggests that it is one of the lab's sources. */
    boolean expects(SubmittedFile file) {
        return file.isSource()
                && !SubmissionPaths.isTest(file.path())
                && (isInPackageFolder(file.path())
                        || Stream.concat(classes.stream(), lab.all().stream()).anyMatch(file.entry()::isNamedAfter));
    }

    /** Whether a file's path puts it into the program of a project, but outside the lab's package. */
    boolean isInOtherPackage(SubmittedFile file) {
        return !studentPackage.isEmpty()
                && !SubmissionPaths.root(file.path()).isEmpty()
                && !SubmissionPaths.isTest(file.path())
                && !isInPackageFolder(file.path());
    }

    Source source(SubmittedFile file) {
        String root = SubmissionPaths.root(file.path());
        String path = file.path().substring(root.length());
        String declared = file.outline().packageName();
        boolean isByFolder = path.startsWith(studentPackage.replace('.', '/') + "/")
                || (root.isEmpty() && declared.isEmpty() && isInPackageFolder(path));
        boolean isByPackage = studentPackage.isEmpty() || (declared + ".").startsWith(studentPackage + ".");
        return new Source(file, path, isByPackage || isByFolder);
    }
}
