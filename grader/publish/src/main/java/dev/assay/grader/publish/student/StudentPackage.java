package dev.assay.grader.publish.student;

import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.skeleton.Skeleton;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A lab as a student gets it: the skeleton with the public tests, what there is to read, and an Assay of its own, which
 * needs no build, no network and no Maven. Assay lies in the folder {@value #HOME}, which has the shape of the built
 * program's folder. Whoever takes in submissions passes over it, as over all folders that begin with a dot.
 */
public final class StudentPackage {
    /** The folder of the program in a project. No other folder of ours has one, so it marks what we have written. */
    public static final String HOME = ".assay";

    private final Installation installation;
    private final Lab lab;

    /**
     * @param installation the built program, with its checkout
     * @param lab one of its labs
     */
    public StudentPackage(Installation installation, Lab lab) {
        this.installation = installation;
        this.lab = lab;
    }

    /**
     * All files of the project.
     *
     * @throws InvalidLab if the lab has no skeleton, or hidden tests have got among the public ones
     * @throws IOException if something cannot be read
     */
    public Bundle bundle() throws IOException {
        Bundle bundle = new Bundle();
        for (Map.Entry<String, String> file : new Skeleton(installation, lab.manifest().id()).files(HOME).entrySet()) {
            if (!file.getKey().equals("README.md")) {
                bundle.add(file.getKey(), file.getValue());
            }
        }
        bundle.add("README.md", filled(resource("README.md.template")));
        bundle.add(".gitattributes", resource("gitattributes.template"));
        bundle.addProgram("assay", launcher("assay", "\n"));
        bundle.add("assay.cmd", launcher("assay.cmd", "\r\n"));
        addPages(bundle);
        ProgramFiles program = new ProgramFiles(bundle, HOME + "/");
        program.addJars(installation);
        program.addPublic(lab);
        bundle.add(HOME + "/LICENSE", Files.readString(installation.checkout().resolve("LICENSE")));
        return bundle;
    }

    /** What there is to read lies as it does in the checkout, so that its links lead somewhere. */
    private void addPages(Bundle bundle) throws IOException {
        Path checkout = installation.checkout();
        for (String page : List.of("docs/reading-a-failure.md", "docs/what-you-may-use.md", "docs/explore.md")) {
            bundle.add(page, Files.readString(checkout.resolve(page)));
        }
        if (hasHandout()) {
            bundle.add(handout(), Files.readString(sources().resolve(handout())));
            String figures = "handouts/figures/%s/".formatted(lab.manifest().id());
            if (Files.isDirectory(sources().resolve(figures))) {
                bundle.addAll(figures, sources().resolve(figures));
            }
        }
        for (Path contract : List.of(checkout.resolve("labs/kit"), sources().resolve("labs/" + lab.manifest().id()))) {
            bundle.addAll("contract/", contract.resolve("src/main/java"));
        }
    }

    /** Where the lab was written, which need not be our checkout. */
    private Path sources() {
        return installation.checkout(lab.manifest().id());
    }

    private String handout() {
        return "handouts/%s.md".formatted(lab.manifest().id());
    }

    /** A lab that is still being written may be tried by students before its handout is. */
    private boolean hasHandout() {
        return Files.exists(sources().resolve(handout()));
    }

    private byte[] launcher(String name, String lineEnd) throws IOException {
        String text = Files.readString(installation.checkout().resolve(name));
        return filled(Launcher.forStudents(name, text, lineEnd)).getBytes(StandardCharsets.UTF_8);
    }

    private String filled(String template) {
        LabManifest manifest = lab.manifest();
        return template.replace("@task@", hasHandout() ? "the task, [%1$s](%1$s), and ".formatted(handout()) : "")
                .replace("@lab.id@", manifest.id())
                .replace("@lab.title@", manifest.title())
                .replace("@lab.package@", manifest.studentPackage().replace('.', '/'));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = StudentPackage.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }
}
