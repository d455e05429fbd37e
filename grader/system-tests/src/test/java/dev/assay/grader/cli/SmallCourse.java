package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A course folder that assigns a {@link SmallLab}, for tests of the class commands with real grading. */
record SmallCourse(Path folder) {
    /** A course that assigns {@link SmallLab#CHEAPEST}, and takes its submissions from the folder {@code in}. */
    static SmallCourse in(Path folder) throws IOException {
        return new SmallCourse(folder).assign(SmallLab.CHEAPEST, "in");
    }

    /** Writes or replaces the course file and its overrides. {@code submissions} is a folder, a download or a list. */
    SmallCourse assign(SmallLab lab, String submissions) throws IOException {
        lab.writeOverrides(folder);
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC",
                 "labs": {"%s": {"overrides": "overrides.json", "submissions": "%s"}}}
                """.formatted(SmallLab.ID, submissions));
        return this;
    }

    /** Puts a submission with 100 points into {@code in}. Each student's sources differ, so each needs a grade. */
    StudentProject submitCorrect(String student) throws IOException {
        return signed(StudentProject.in(folder.resolve("in").resolve(student)), student);
    }

    /** The same with a {@linkplain SmallLab#halfCorrect half correct} submission. */
    StudentProject submitHalfCorrect(String student) throws IOException {
        return signed(SmallLab.halfCorrect(folder.resolve("in").resolve(student)), student);
    }

    private static StudentProject signed(StudentProject project, String student) throws IOException {
        return project.file(
                "src/main/java/raft/Author.java",
                "package raft; class Author { static final String NAME = \"%s\"; }".formatted(student));
    }

    /** Runs {@code assay class} with arguments that are separated by spaces. It must end with this exit code. */
    Program.Result run(int exitCode, String arguments) throws IOException, InterruptedException {
        Program.Result result = new Program(folder).run(("class " + arguments).split(" ", -1));
        assertEquals(exitCode, result.exitCode(), "class " + arguments + "\n" + result.out() + result.err());
        return result;
    }
}
