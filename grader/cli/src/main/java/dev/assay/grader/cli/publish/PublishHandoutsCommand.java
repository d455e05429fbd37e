package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.table.TimeText;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.site.HandoutSite;
import dev.assay.grader.server.CourseSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish handouts}: makes the site that students read. */
@Command(
        name = "handouts",
        description = {
            "Build a static website from the handouts, or a course's whole lab site.",
            "The site has the handouts, the student guides, the API reference and a search function. It works from a"
                    + " local folder, without a web server or internet access.",
            "The pages come from handouts/ and docs/. The API reference is generated from the sources of dev.assay.kit"
                    + " and of the labs' contracts. The site contains no hidden tests, unless the course file"
                    + " sets openTests for a lab."
        },
        exitCodeList = {
            "0:The site was written.",
            "1:A page has an error, such as a broken link. The output gives the file and line.",
            "2:The output folder is not writable or contains other files, or the course file cannot be used.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay publish handouts",
            "  assay publish handouts --out public",
            "  assay publish handouts --course course.json --out public",
            "  assay publish handouts my-lab --labs my-labs   # only your own lab"
        })
final class PublishHandoutsCommand extends LabCommand implements LabPacks.OfCourse {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "The labs or assignments to publish (default: all labs, or all labs of the course).")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out/handouts",
            description = "Output folder (default: ${DEFAULT-VALUE}). A site that was published there earlier is"
                    + " replaced.")
    private Path out;

    @Option(
            names = "--course",
            paramLabel = "FILE",
            description = "Course file. The site then has only the course's labs, with their deadlines, the late rules,"
                    + " the student projects and a calendar. A lab with a future release date appears only as a title"
                    + " and a date.")
    private Path courseFile;

    @Option(
            names = "--now",
            paramLabel = "TIME",
            description = "With --course: build the site as of this time, such as 2026-10-01T09:00Z (default: the"
                    + " current time). The same sources and time give the same files.")
    private String now;

    @Mixin
    private NearbyCourse nearby;

    @Override
    public List<Path> coursePacks() {
        try {
            return courseFile == null ? List.of() : CourseJson.read(courseFile).packs();
        } catch (UnusableDataException e) {
            throw usage(e.getMessage());
        }
    }

    @Override
    public Integer call() throws IOException {
        PublishedFolder folder = new PublishedFolder(out, ".assay-site");
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            terminal.say("--out " + objection.get());
            return ExitCode.USAGE;
        }
        if (courseFile == null && now != null) {
            throw usage("--now needs --course, because release dates are in the course file");
        }
        Installation program = program();
        ProgressLine progress = new ProgressLine(terminal, false);
        HandoutSite site;
        try {
            site = courseFile == null ? handouts(program, progress) : courseSite(program, progress);
        } finally {
            progress.clear();
        }
        if (!site.problems().isEmpty()) {
            site.problems().forEach(terminal.out()::println);
            terminal.say("nothing was written; fix the problems listed above first");
            return ExitCode.DOES_NOT_HOLD;
        }
        site.warnings().forEach(warning -> terminal.say("shown as plain text: " + warning));
        String note = courseFile == null
                ? "skipped %s, because handouts/%s.md does not exist"
                : "the page of %s has no handout, because handouts/%s.md does not exist";
        site.withoutHandout().forEach(id -> terminal.say(note.formatted(id, id)));
        folder.write(site.files());
        terminal.out().println("%d files written; open %s".formatted(
                site.files().items().size(), out.resolve("index.html")));
        return ExitCode.HOLDS;
    }

    private HandoutSite handouts(Installation program, ProgressLine progress) throws IOException {
        LabFolders labFolders = program.labFolders();
        List<String> ids = LabNames.meant(labFolders, labIds);
        nearby.read(terminal).ifPresent(course -> {
            nearby.refuseUnreleased(course, ids, Instant.now());
            nearby.refuseChanged(course, ids);
            terminal.say("this site ignores the labs and dates in course.json; add --course course.json to use them");
        });
        List<LabManifest> labs = ids.stream()
                .distinct()
                .map(id -> labFolders.lab(id).manifest())
                .toList();
        return HandoutSite.of(
                CourseSite.projects(program, labs), labs, CourseSite.beneath(program, labs), progress::show);
    }

    private HandoutSite courseSite(Installation program, ProgressLine progress) throws IOException {
        try {
            CourseFile file = CourseJson.read(courseFile);
            Instant time = now == null ? Instant.now() : TimeText.read(now, file.zone()).toInstant();
            CourseSite source = new CourseSite(program, file, time);
            Course course = source.course(courseLabs(program, file), terminal::say);
            course.labs().forEach(one -> OverridesOption.announce(one.name(), source.lab(one.name()), terminal));
            course.released().forEach(one -> announced(source.lab(one.name())));
            return source.site(course, progress::show);
        } catch (UnusableDataException | InvalidLab e) {
            throw usage(e.getMessage());
        } catch (TimeText.Unclear e) {
            throw usage("--now: \"%s\" is not a date and time: %s".formatted(now, e.getMessage()));
        }
    }

    private List<String> courseLabs(Installation program, CourseFile file) {
        if (file.labs().isEmpty()) {
            throw usage("%s lists no labs; add the course's labs to its field \"labs\"".formatted(courseFile));
        }
        List<String> ids =
                SelectedAssignments.of(file, program.labFolders(), labIds.isEmpty() ? List.copyOf(file.labs().keySet()) : labIds);
        for (String name : ids) {
            String id = file.labOf(name);
            if (!file.labs().containsKey(name)) {
                throw usage("%s does not list %s; add it to the field \"labs\"".formatted(courseFile, id));
            }
            if (program.sources(id).filter(project -> Files.isDirectory(project.resolve("labs/" + id))).isEmpty()) {
                throw usage("the sources of %s are missing; give --labs the pack's project folder".formatted(id));
            }
        }
        return ids;
    }
}
