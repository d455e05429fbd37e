package dev.assay.grader.authoring.importer.review;

import dev.assay.grader.authoring.importer.cases.CaseTests;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.FileTree;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The test files that are public only because nothing says otherwise. No list of names can recognize every file that is
 * meant for staff, and publishing cannot be undone. So a lab with several public files needs the instructor's word.
 */
public final class UndeclaredTests {
    private UndeclaredTests() {}

    /**
     * By path, the places of an import's public sources that neither an option nor the starter project gives to students.
     *
     * @param before those of the earlier import, whose other files are settled
     */
    public static Map<String, String> in(
            JUnitSources lab,
            ProjectDescription description,
            ProjectFiles project,
            EarlierImport earlier,
            Map<String, String> before)
            throws IOException {
        Globs hidden = new Globs("--hidden", description.all(Field.HIDDEN));
        // An instructor who names the hidden tests has also said which are public.
        if (JavaFile.of(lab.hiddenTests().sources()).stream().anyMatch(hidden::select)) {
            return Map.of();
        }
        Globs published = new Globs("--public", description.all(Field.PUBLIC));
        Predicate<JavaFile> isInStarter = inStarter(description, project);
        return JavaFile.of(lab.publicTests().sources()).stream()
                .filter(file -> !published.select(file) && !isInStarter.test(file))
                .filter(file -> !earlier.published(file)
                        || before.containsKey(file.source().path()))
                .map(JavaFile::source)
                .collect(Collectors.toMap(JUnitSources.Source::path, JUnitSources.Source::place));
    }

    /** A starter project often has a shorter version of a test file, so a file's name proves nothing. */
    private static Predicate<JavaFile> inStarter(ProjectDescription description, ProjectFiles project)
            throws IOException {
        Path root = description.root();
        Optional<Path> starter = description.one(Field.STARTER);
        if (starter.isEmpty()) {
            boolean isStarter = description
                            .one(Field.SOLUTION)
                            .filter(folder -> !folder.startsWith(root) && !root.startsWith(folder))
                            .isPresent()
                    && !project.programIn(root).isEmpty();
            return _ -> isStarter;
        }
        Path folder = starter.get().endsWith(FileTree.MAIN)
                ? starter.get().resolve("../../..").normalize()
                : starter.get();
        Set<String> texts = root.startsWith(folder)
                ? Set.of()
                : project.sourcesIn(folder).stream()
                        .map(UndeclaredTests::withoutLayout)
                        .collect(Collectors.toSet());
        return file -> texts.contains(withoutLayout(file));
    }

    private static String withoutLayout(JavaFile file) {
        return file.source().text().replaceAll("\\s+", "");
    }

    /**
     * Refuses to give students a lab with several public test files, unless all of them are declared.
     *
     * @throws InvalidLab with those files, and the commands that hide and publish them
     */
    public static void requireNone(Installation program, Lab lab) throws IOException {
        String id = lab.manifest().id();
        Optional<Path> pack = program.sources(id);
        if (!lab.manifest().has(Capability.IMPORTED_MATERIALS) || pack.isEmpty()) {
            return;
        }
        Optional<String> question =
                question(pack.get(), lab.stated(), TestJar.read(lab.publicJar()), ImportRecord.in(pack.get(), id));
        if (question.isPresent()) {
            throw InvalidLab.unpublishable("%s was not published. %s".formatted(id, question.get()));
        }
    }

    /** What the instructor must decide before the lab is published; empty if nothing. */
    public static Optional<String> question(Path pack, LabManifest lab, TestJar open, ImportRecord record) {
        List<String> files = lab.declaredTests().stream()
                .filter(test -> !test.isHidden() && !CaseTests.isTestClass(test.type()))
                .map(test -> test.type().split("/", 2)[0].replace('.', '/'))
                .filter(name -> open.classFile(name) != null)
                .map(open::sourceOf)
                .distinct()
                .toList();
        Map<String, String> places = record.undeclaredTests().orElse(Map.of());
        List<String> undeclared =
                files.stream().filter(places::containsKey).map(places::get).toList();
        if (files.size() < 2 || undeclared.isEmpty()) {
            return Optional.empty();
        }
        Shell shell = Shell.ofUser();
        String update = "assay new-lab %s --from %s --dir %s --update"
                .formatted(
                        lab.id(),
                        shell.quote(pack.resolve("imports").resolve(lab.id() + FileTree.DESCRIPTION_SUFFIX)),
                        shell.quote(pack));
        List<String> globs = undeclared.stream().map(shell::quote).toList();
        return Optional.of(
                """
                Nothing says whether students may have these test files:
                %sTo keep some of them from students, name each with --hidden:
                    %s --hidden FILE
                To give students all of them:
                    %2$s --public %s\
                """.formatted(String.join("\n", undeclared).indent(4), update, String.join(" --public ", globs)));
    }
}
