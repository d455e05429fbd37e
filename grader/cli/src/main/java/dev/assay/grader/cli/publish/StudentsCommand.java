package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.core.EarlierSolution;
import dev.assay.grader.core.update.Edition;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.student.ExamProject;
import dev.assay.grader.publish.student.StudentPackage;
import dev.assay.grader.server.CourseSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish students}: what students work on, and with. */
@Command(
        name = "students",
        description = {
            "Build the packages that students work in.",
            "It writes a folder and a zip for each lab, with the skeleton, the public tests, the contract, the"
                    + " handout and a copy of Assay. Students need only a JDK 25: they unpack the zip and run ./assay"
                    + " check.",
            "A package contains no solutions and, by default, no hidden tests. However, the package for raft-key-value"
                    + " includes the compiled solution to raft-log. Release that package only after the raft-log"
                    + " deadline."
        },
        exitCodeList = {
            "0:The packages were written.",
            "2:The lab does not exist or is held back, the overrides are invalid, or other files in the output folder would be overwritten.",
            "4:A lab is invalid, or a file could not be written."
        },
        footer = {
            "  assay publish students --out packages",
            "  assay publish students raft-election chat --out packages"
        })
final class StudentsCommand extends LabCommand {
    private static final double MEGABYTE = 1e6;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Lab ids (default: all labs).")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Folder for LAB/ and LAB.zip. Files that were published there earlier are replaced; other"
                    + " files are kept.")
    private Path out;

    @Option(
            names = "--allow-own",
            description = "Let students use `assay check --on` to run the public tests on top of their own solution to"
                    + " an earlier lab. This awards no points. The option applies to labs that build on another lab, as"
                    + " raft-key-value builds on raft-log.")
    private boolean allowsOwn;

    @Option(
            names = "--open-tests",
            description = "Include the graded tests, except those whose expected values would give away the answer."
                    + " `assay check` then shows practice points. Grade with a course key, so that grading uses"
                    + " different schedules.")
    private boolean openTests;

    @Option(names = "--no-stress", description = "Do not include the stress tests that `assay stress` runs.")
    private boolean noStress;

    @Option(
            names = "--exam",
            description = "Build the project that students share in a repair exam, as LAB-exam. It has the public tests,"
                    + " but no skeleton, handout or hints.")
    private boolean isExam;

    @Mixin
    private OverridesOption overrides;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        Map<String, Lab> labs = overrides.labsForStudents(program, labIds, terminal);
        Optional<CourseFile> course = overrides.course();
        Map<String, Lab> earlier = new HashMap<>();
        if (isExam && (openTests || allowsOwn)) {
            throw usage("an exam has only the public tests; remove --open-tests and --allow-own");
        }
        for (String id : labs.keySet()) {
            refuseToHarm(name(id));
            if (allowsOwn || course.filter(file -> file.publications().get(id).allowsOwn()).isPresent()) {
                EarlierSolution.labBeneath(labs.get(id), labFolders).ifPresent(lab -> earlier.put(id, lab));
            }
        }
        if (allowsOwn && earlier.isEmpty()) {
            throw usage("--allow-own: none of these labs builds on an earlier lab; remove the option");
        }
        for (String id : labs.keySet()) {
            Lab lab = labs.get(id);
            Optional<Publication> settings = course.map(file -> file.publications().get(id));
            StudentPackage.Contents contents = new StudentPackage.Contents(
                    !isExam && (openTests || settings.map(Publication::hasOpenTests).orElse(false)),
                    !noStress && settings.map(Publication::hasStressTests).orElse(true),
                    isExam);
            Bundle earlierLab = new Bundle();
            if (earlier.containsKey(id) && !isExam) {
                new ProgramFiles(earlierLab, StudentPackage.HOME + "/").addPublic(program, earlier.get(id));
            }
            Path folder = out.resolve(name(id));
            Bundle project = new StudentPackage(program, announced(lab), contents)
                    .forAssignment(course.map(file -> CourseSite.assignment(file, id, lab, program.labFolders())))
                    .bundle(earlierLab, Edition.in(folder));
            if (isExam) {
                project = ExamProject.of(project, lab);
            }
            PublishedFolder published = published(name(id));
            published.clear(StudentPackage.HOME);
            published.write(project);
            Path zip = zip(name(id));
            project.writeZip(zip, name(id));
            terminal.out().println("%s (%.1f MB) and %s".formatted(zip, Files.size(zip) / MEGABYTE, folder));
        }
        if (openTests && labs.values().stream().anyMatch(lab -> lab.manifest().has(Capability.SEEDED_SCHEDULES))) {
            terminal.say("students now have the graded tests; grade with --course-key, or grading will use the same"
                    + " schedules that they practice on");
        }
        return ExitCode.HOLDS;
    }

    private String name(String id) {
        return isExam ? id + "-exam" : id;
    }

    private PublishedFolder published(String id) {
        return new PublishedFolder(out.resolve(id), StudentPackage.HOME + "/published");
    }

    private Path zip(String id) {
        return out.resolve(id + ".zip");
    }

    /** Somebody's own chat/ or chat.zip may lie there. */
    private void refuseToHarm(String id) throws IOException {
        Optional<String> objection = published(id).objection();
        if (objection.isEmpty() && Files.exists(zip(id)) && !published(id).isPublished()) {
            objection = Optional.of(("%s already exists and was not published by Assay; remove it, or choose another"
                    + " folder").formatted(zip(id)));
        }
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
    }
}
