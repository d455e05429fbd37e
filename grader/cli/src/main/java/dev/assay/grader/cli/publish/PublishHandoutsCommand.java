package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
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

/** {@code assay publish handouts}: makes the site that students read. */
@Command(
        name = "handouts",
        description = {
            "Writes the handouts as a site: all labs, two guides, the API reference, and a search.",
            "It opens from a folder, without a server, and loads nothing from the internet. Its texts are "
                    + "those of handouts/ and docs/; the API reference is made of the sources of the kit and of the "
                    + "labs' contracts. Nothing hidden is in it."
        },
        exitCodeList = {
            "0:written",
            "1:a text has to be mended first, a link that leads nowhere, say; file and line are printed",
            "2:there can be no site in this folder"
        },
        footer = {
            "  assay publish handouts",
            "  assay publish handouts --out public     for a web server, or to be zipped"
        })
final class PublishHandoutsCommand extends LabCommand {
    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out/handouts",
            description = "Where to write it; an earlier site in there is replaced. Default: ${DEFAULT-VALUE}")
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
        List<LabManifest> labs = labFolders.ids().stream().map(id -> labFolders.lab(id).manifest()).toList();
        Path checkout = program.checkout();
        List<Path> projects = Stream.concat(
                        labFolders.ids().stream()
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
            terminal.say("nothing was written; mend what stands above first");
            return ExitCode.DOES_NOT_HOLD;
        }
        site.withoutHandout().forEach(id ->
                terminal.say("%s is left out: there is no handouts/%s.md".formatted(id, id)));
        folder.write(site.files());
        terminal.out().println("%d files written; open %s".formatted(
                site.files().items().size(), out.resolve("index.html")));
        return ExitCode.HOLDS;
    }
}
