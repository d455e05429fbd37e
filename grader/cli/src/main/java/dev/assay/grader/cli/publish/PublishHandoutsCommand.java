package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.PublishedFolder;
import dev.assay.grader.publish.site.HandoutSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish handouts}: makes the site that students read. */
@Command(
        name = "handouts",
        description = {
            "Build a static website from the handouts.",
            "The site has the handouts, the student guides, the API reference and a search function. It works from a"
                    + " local folder, without a web server or internet access.",
            "The pages come from handouts/ and docs/. The API reference is generated from the sources of dev.assay.kit"
                    + " and of the labs' contracts. The site contains no hidden tests."
        },
        exitCodeList = {
            "0:The site was written.",
            "1:A page has an error, such as a broken link. The output gives the file and line.",
            "2:The output folder is not writable, or contains other files.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay publish handouts",
            "  assay publish handouts --out public",
            "  assay publish handouts my-lab --labs my-labs   # only your own lab"
        })
final class PublishHandoutsCommand extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Ids of the labs to publish (default: all labs).")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out/handouts",
            description = "Output folder (default: ${DEFAULT-VALUE}). A site that was published there earlier is"
                    + " replaced.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        PublishedFolder folder = new PublishedFolder(out, ".assay-site");
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            terminal.say("--out " + objection.get());
            return ExitCode.USAGE;
        }
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        List<String> ids = LabNames.meant(labFolders, labIds).stream().distinct().toList();
        List<LabManifest> labs = ids.stream().map(id -> labFolders.lab(id).manifest()).toList();
        Path checkout = program.checkout();
        List<Path> projects = Stream.concat(
                        ids.stream()
                                .flatMap(id -> program.sources(id).stream())
                                .filter(project -> !project.equals(checkout))
                                .distinct(),
                        Stream.of(checkout))
                .toList();
        ProgressLine progress = new ProgressLine(terminal, false);
        HandoutSite site;
        try {
            site = HandoutSite.of(projects, labs, progress::show);
        } finally {
            progress.clear();
        }
        if (!site.problems().isEmpty()) {
            site.problems().forEach(terminal.out()::println);
            terminal.say("nothing was written; fix the problems listed above first");
            return ExitCode.DOES_NOT_HOLD;
        }
        site.withoutHandout().forEach(id ->
                terminal.say("skipped %s, because handouts/%s.md does not exist".formatted(id, id)));
        folder.write(site.files());
        terminal.out().println("%d files written; open %s".formatted(
                site.files().items().size(), out.resolve("index.html")));
        return ExitCode.HOLDS;
    }
}
