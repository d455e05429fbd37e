package dev.assay.grader.cli.publish;

import dev.assay.grader.EarlierSolution;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.PublishedFolder;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish students}: what students work on, and with. */
@Command(
        name = "students",
        description = {
            "Writes what students get: for each lab a folder, and the same as a zip.",
            "In it are the skeleton, the public tests, the contract, the handout, and an Assay that runs them: with "
                    + "a JDK 25, students unpack it and type ./assay check. Solutions are not in it, nor by default "
                    + "hidden tests.",
            "One exception: raft-key-value has the solution of raft-log, compiled. Hand it out after that lab is due."
        },
        exitCodeList = {
            "0:written",
            "2:there is no such lab, or DIR has something else where a lab would go",
            "4:a lab has to be mended first, or something cannot be written"
        },
        footer = {
            "  assay publish students --out handed-out",
            "  assay publish students raft-election chat --out handed-out"
        })
final class StudentsCommand extends LabCommand {
    private static final double MEGABYTE = 1e6;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Where LAB/ and LAB.zip go. Files that were published there before are"
                    + " replaced; others stay.")
    private Path out;

    @Option(
            names = "--allow-own",
            description = "Where a lab builds on an earlier one, as raft-key-value does on raft-log, let students run "
                    + "its public tests on their own solution of that (assay check --on), for no points.")
    private boolean allowsOwn;

    @Option(
            names = "--open-tests",
            description = "Include the graded tests, except those whose expected value is the answer. `assay check` then "
                    + "shows points for practice. Grade with a course key, so that the real schedules differ.")
    private boolean openTests;

    @Option(names = "--no-stress", description = "Leave out the tests of `assay stress`.")
    private boolean noStress;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        List<String> meant = LabNames.meant(labFolders, labIds);
        Map<String, Lab> earlier = new HashMap<>();
        for (String id : meant) {
            refuseToHarm(id);
            if (allowsOwn) {
                EarlierSolution.labBeneath(labFolders.lab(id), labFolders).ifPresent(lab -> earlier.put(id, lab));
            }
        }
        if (allowsOwn && earlier.isEmpty()) {
            throw usage("--allow-own: none of these labs builds on another one; leave it out");
        }
        for (String id : meant) {
            StudentPackage.Contents contents = new StudentPackage.Contents(openTests, !noStress);
            Bundle project = new StudentPackage(program, labFolders.lab(id), contents).bundle();
            if (earlier.containsKey(id)) {
                new ProgramFiles(project, StudentPackage.HOME + "/").addPublic(earlier.get(id));
            }
            Path folder = out.resolve(id);
            PublishedFolder published = published(id);
            published.clear(StudentPackage.HOME);
            published.write(project);
            Path zip = zip(id);
            project.writeZip(zip, id);
            terminal.out().println("%s (%.1f MB) and %s".formatted(zip, Files.size(zip) / MEGABYTE, folder));
        }
        if (openTests) {
            terminal.say("students now have the graded tests; grade with --course-key, or the real grade uses the very "
                    + "schedules that they practise on");
        }
        return ExitCode.HOLDS;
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
            objection = Optional.of("%s is in the way; take it away, or name a new folder".formatted(zip(id)));
        }
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
    }
}
