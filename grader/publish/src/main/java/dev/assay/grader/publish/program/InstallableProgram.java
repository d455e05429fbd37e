package dev.assay.grader.publish.program;

import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.TestApiSources;
import dev.assay.grader.publish.site.SpoilerPage;
import dev.assay.grader.publish.student.Launcher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Assay as a folder to unpack anywhere: {@code bin/} with the launchers, the built program with all labs, and in
 * {@code share/} what publishing needs of the checkout: skeletons, contracts, public tests, handouts and guides. The
 * API reference for lab authors is there too. The hidden tests are in it as classes, and the solutions as
 * the pages that {@code assay start} copies, so it is not for a course's students.
 */
public final class InstallableProgram {
    /** Stands in for the checkout when the installed program publishes something. */
    private static final String SHARE = "share/";

    /** The README's links to pages that only a checkout has, such as the list of a lab's bugs. They become text. */
    private static final Pattern LINK_INTO_CHECKOUT =
            Pattern.compile("\\[([^\\[\\]]*)]\\((?:labs|solutions|skeletons)/[^)]*\\)");

    private static final List<String> LINKED_FROM_MANUAL = List.of(
            "ARCHITECTURE.md",
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "grader/bytecode/src/main/resources/dev/assay/grader/bytecode/admit/allow-list-tests.txt",
            "grader/course/src/main/resources/dev/assay/grader/course/read/course-v1.schema.json",
            "grader/reports/src/main/resources/dev/assay/grader/reports/run-v1.schema.json",
            "grader/reports/src/main/resources/dev/assay/grader/reports/score-v1.schema.json",
            "grader/reports/src/main/resources/dev/assay/grader/reports/trace-v1.schema.json");

    private final Installation installation;
    private final boolean hasLabs;

    /**
     * @param installation the built program, with its checkout
     * @param hasLabs whether to include the built-in labs. Their handouts are always included, because the manual links
     *     to them
     */
    public InstallableProgram(Installation installation, boolean hasLabs) {
        this.hasLabs = hasLabs;
        this.installation = installation;
    }

    /** The name of the folder and of the archives, without their endings: {@code assay-0.1.0}. */
    public String name() {
        return "assay-" + installation.version() + (hasLabs ? "" : "-no-labs");
    }

    /**
     * All files of the program.
     *
     * @throws IOException if something cannot be read
     */
    public Bundle bundle() throws IOException {
        Path checkout = installation.checkout();
        Bundle bundle = new Bundle();
        ProgramFiles program = new ProgramFiles(bundle, "");
        program.addAllJars(installation);
        String programId = program.id();
        String launcher = Launcher.forProgram("assay", Files.readString(checkout.resolve("assay")), "\n", programId);
        bundle.addProgram("bin/assay", launcher.getBytes(StandardCharsets.UTF_8));
        bundle.add("bin/assay.cmd",
                Launcher.forProgram("assay.cmd", Files.readString(checkout.resolve("assay.cmd")), "\r\n", programId));
        if (hasLabs) {
            for (String id : installation.labFolders().ids()) {
                program.addWhole(installation.labFolders().lab(id));
                addLab(bundle, installation.checkout(id), id);
                bundle.add(SHARE + SpoilerPage.storedPath(id), SpoilerPage.of(installation, installation.labFolders().lab(id).manifest()));
                String digests = "labs/" + id + "/" + SolutionDigests.FILE;
                if (!bundle.items().containsKey(digests)) {
                    SolutionDigests.find(installation, id).ifPresent(found -> bundle.add(digests, found.json()));
                }
            }
        } else {
            bundle.add("labs/" + Installation.NO_LABS, "This copy of Assay was published without the built-in labs.\n");
        }
        bundle.add("README.md", Resources.text(InstallableProgram.class, hasLabs ? "README.md" : "README-no-labs.md")
                .replace("@version@", installation.version()));
        bundle.add("Containerfile", Resources.text(InstallableProgram.class, "Containerfile"));
        bundle.add(".dockerignore", Resources.text(InstallableProgram.class, "dockerignore"));
        bundle.addAll("action/", checkout.resolve(".github/actions/grade"));
        bundle.add("LICENSE", Files.readString(checkout.resolve("LICENSE")));
        for (String file : List.of("assay", "assay.cmd", "LICENSE")) {
            bundle.add(SHARE + file, Files.readAllBytes(checkout.resolve(file)));
        }
        bundle.add(SHARE + "README.md",
                LINK_INTO_CHECKOUT.matcher(Files.readString(checkout.resolve("README.md"))).replaceAll("$1"));
        for (String file : LINKED_FROM_MANUAL) {
            bundle.add(SHARE + file, Files.readAllBytes(checkout.resolve(file)));
        }
        for (String folder : List.of("decisions", "docs", "handouts", "grader/course/deploy", "labs/kit/src/main/java")) {
            bundle.addAll(SHARE + folder + "/", checkout.resolve(folder));
        }
        TestApiSources.addTo(bundle, checkout, root -> SHARE + root);
        AuthorApi.addTo(bundle, SHARE + "api/", installation);
        return bundle;
    }

    private static void addLab(Bundle bundle, Path project, String id) throws IOException {
        String lab = "labs/" + id + "/";
        bundle.add(SHARE + lab + "lab.json", Files.readAllBytes(project.resolve(lab + "lab.json")));
        // A JUnit lab has no contract, and most labs cannot be run.
        for (String sources : List.of("src/main/java", "src/test/java", "src/run/java")) {
            if (Files.isDirectory(project.resolve(lab + sources))) {
                bundle.addAll(SHARE + lab + sources + "/", project.resolve(lab + sources));
            }
        }
        String skeleton = "skeletons/%s/src/main/java".formatted(id);
        bundle.addAll(SHARE + skeleton + "/", project.resolve(skeleton));
    }
}
