package dev.assay.grader.publish;

import dev.assay.grader.authoring.importer.review.UndeclaredTests;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.JarHashes;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The built program as it lies in everything that is published with one: {@code lib/}, {@code box/} and {@code labs/},
 * as in an installation. What everybody may read of a lab is decided here and nowhere else.
 *
 * @param bundle where the files go
 * @param prefix the program's folder in it, with a slash at its end
 */
public record ProgramFiles(Bundle bundle, String prefix) {
    /**
     * What grading needs of the grader's jars, by their names without versions. A library that serves to publish, or
     * that the grader gets one day, is in no package before somebody has written it here.
     */
    private static final List<String> GRADES = List.of(
            "archunit", "assay-exam", "assay-grader-cli", "assay-grader-core", "assay-grader-explore",
            "assay-grader-input", "assay-grader-bytecode", "assay-grader-sandbox", "assay-grader-reports",
            "assay-grader-rules", "gson", "jmustache", "picocli",
            "slf4j-api",
            "slf4j-nop");

    /** What is needed besides for submissions in archives that are no zips, and for {@code assay update}. */
    private static final List<String> UNPACKS =
            List.of("commons-compress", "commons-io", "commons-lang3", "java-diff-utils", "xz");

    private static final List<String> FOR_GOALS = List.of("org.jacoco.core", "asm", "asm-commons", "asm-tree");

    /** Javalin and Nimbus, with the libraries that only they need. */
    private static final Pattern SERVES = Pattern.compile("(javalin|jetty|jakarta\\.servlet|kotlin|oauth2|nimbus"
            + "|content-type|lang-tag|json-smart|accessors-smart|jcip)-.*");

    /** Adds the jars of the grader and of the child, and who has written those that are not ours. */
    public void addJars(Installation installation) throws IOException {
        addJars(installation, named(installation, Stream.concat(GRADES.stream(), UNPACKS.stream()).toList()));
    }

    /** The same for a package that grades only these labs. */
    public void addJarsFor(Installation installation, List<Lab> labs) throws IOException {
        addJars(named(installation, Stream.concat(GRADES.stream(), UNPACKS.stream()).toList()), box(installation, labs));
    }

    /** The child's jars, without JUnit 5 if each of the labs has its own JUnit. */
    private static List<Path> box(Installation installation, List<Lab> labs) {
        return installation.childJars().stream()
                .filter(jar -> !LabTools.isReplaceable(jar) || labs.stream().anyMatch(lab -> LabTools.junitOf(lab).isEmpty()))
                .toList();
    }

    /** The same for a student's project. ArchUnit checks design rules, which only a lab with a contract can have. */
    public void addJars(Installation installation, Lab lab) throws IOException {
        addJars(named(installation, Stream.concat(GRADES.stream(), UNPACKS.stream())
                        .filter(name -> lab.manifest().has(Capability.CONTRACT) || !name.equals("archunit")).toList()),
                box(installation, List.of(lab)));
    }

    /** The same for a place that only ever has folders and zips, and takes no large program. */
    public void addJarsForFolders(Installation installation, Lab lab) throws IOException {
        // A JUnit lab has no design rules and rarely property tests, and its own test libraries need the room.
        String unused = lab.manifest().has(Capability.LINKED_TESTS) && TestLibraries.needsJqwik(lab) ? "archunit-.*" : "(archunit|jqwik)-.*";
        Predicate<Path> isNeeded =
                jar -> lab.manifest().has(Capability.CONTRACT) || !jar.getFileName().toString().matches(unused);
        addJars(named(installation, GRADES).stream().filter(isNeeded).toList(),
                box(installation, List.of(lab)).stream().filter(isNeeded).toList());
    }

    /** Adds the test libraries, JaCoCo and ASM, if these labs need them. Call it before the jars are added, for the notices. */
    public void addTestLibraries(Installation installation, List<Lab> labs) throws IOException {
        addTestLibraries(labs.stream()
                .flatMap(lab -> TestLibraries.withThoseForStudentTests(lab, installation).stream()).distinct().toList());
        if (labs.stream().anyMatch(lab -> !lab.stated().goals().isEmpty())) {
            for (Path jar : named(installation, FOR_GOALS)) {
                bundle.add(prefix + "lib/" + jar.getFileName(), Files.readAllBytes(jar));
            }
        }
    }

    private void addTestLibraries(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            bundle.add(prefix + Installation.TEST_LIBRARIES + "/" + jar.getFileName(), Files.readAllBytes(jar));
        }
    }

    private static List<Path> named(Installation installation, List<String> names) {
        List<Path> grading = new ArrayList<>();
        for (String name : names) {
            grading.add(installation.lib().stream()
                    .filter(file -> file.getFileName().toString().matches(name + "-[0-9].*\\.jar"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("%s is missing in %s; build again".formatted(
                            name, installation.home().resolve("lib")))));
        }
        return grading;
    }

    /** Adds every jar of the program, those that publish and that grade a class included. */
    public void addAllJars(Installation installation) throws IOException {
        addWholeProgram(installation, installation.lib());
    }

    /** The same without the libraries of {@code assay serve}, for a platform that runs the class commands. */
    public void addJarsForClass(Installation installation) throws IOException {
        addWholeProgram(installation, installation.lib().stream().filter(jar -> !SERVES.matcher(jar.getFileName().toString()).matches()).toList());
    }

    private void addWholeProgram(Installation installation, List<Path> lib) throws IOException {
        addRunnerJars(installation.runnerJars().stream().filter(jar -> !installation.lib().contains(jar)).toList());
        addTestLibraries(installation.testLibraries());
        addJars(installation, lib);
    }

    /** Adds what {@code assay run} needs for a lab, if the lab supports it. Call this before {@link #addJars}. */
    public void addRunner(Installation installation, Lab lab) throws IOException {
        if (Files.exists(lab.runJar())) {
            addRunnerJars(installation.runnerJars());
            bundle.add(folder(lab) + Lab.RUN, Files.readAllBytes(lab.runJar()));
        }
    }

    private void addRunnerJars(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            bundle.add(prefix + "run/" + jar.getFileName(), Files.readAllBytes(jar));
        }
    }

    private void addJars(Installation installation, List<Path> lib) throws IOException {
        addJars(lib, installation.childJars());
    }

    private void addJars(List<Path> lib, List<Path> box) throws IOException {
        for (Path jar : lib) {
            bundle.add(prefix + "lib/" + jar.getFileName(), Files.readAllBytes(jar));
        }
        for (Path jar : box) {
            bundle.add(prefix + "box/" + jar.getFileName(), Files.readAllBytes(jar));
        }
        ThirdPartyNotices.addTo(bundle, prefix + "THIRD-PARTY.txt");
    }

    /** A digest of the jars that were added to {@code lib/} and {@code box/}, as 16 hexadecimal digits. */
    public String id() {
        MessageDigest digest = Sha256.newDigest();
        bundle.items().forEach((path, item) -> {
            if (path.startsWith(prefix + "lib/") || path.startsWith(prefix + "box/")) {
                digest.update(HexFormat.of().parseHex(JarHashes.hex(item.bytes())));
            }
        });
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    /** Adds a lab with its hidden tests and its skeleton: for packages that only instructors can read. */
    public void addWhole(Lab lab) {
        bundle.addAll(folder(lab), lab.folder());
        addCheckstyleNotice(lab);
        addToolNotices(lab);
    }

    /**
     * Adds what everybody may read of a lab: its contract, its public tests, and of its hidden tests what students are
     * told anyway.
     *
     * @throws InvalidLab if hidden tests have got among the public ones, or may have
     */
    public void addPublic(Installation installation, Lab lab) throws IOException {
        UndeclaredTests.requireNone(installation, lab);
        ClosedClasses closed = ClosedClasses.of(lab, TestJar.read(lab.publicJar()));
        addPublic(lab, lab.manifest(), closed.copyOf(lab.publicJar()), closed);
    }

    /**
     * The same with tests that the instructor has chosen.
     *
     * @param manifest the lab's manifest with that choice
     * @param tests the jar of those tests, in place of the lab's public.jar
     * @param closed what students do not get of the lab's libraries with those tests
     */
    public void addPublic(Lab lab, LabManifest manifest, byte[] tests, ClosedClasses closed) throws IOException {
        refuseHidden(lab, lab.contractJar());
        refuseHidden(lab, lab.publicJar());
        bundle.add(folder(lab) + "lab.json", manifest.forStudents().json());
        bundle.add(folder(lab) + lab.contractJar().getFileName(), Files.readAllBytes(lab.contractJar()));
        bundle.add(folder(lab) + lab.publicJar().getFileName(), tests);
        if (Files.exists(lab.librariesJar())) {
            bundle.add(folder(lab) + Lab.LIBRARIES, closed.copyOf(lab.librariesJar()));
        }
        for (Path jar : List.of(lab.checkstyleJar(), lab.checkstyleConfigJar())) {
            if (Files.exists(jar)) {
                bundle.add(folder(lab) + jar.getFileName(), Files.readAllBytes(jar));
            }
        }
        addCheckstyleNotice(lab);
        for (Path file : LabTools.files(LabTools.of(lab)).values()) {
            bundle.add(folder(lab) + LabTools.FOLDER + "/" + file.getFileName(), Files.readAllBytes(file));
        }
        addToolNotices(lab);
    }

    private void addToolNotices(Lab lab) {
        String path = folder(lab) + LabTools.FOLDER + "/THIRD-PARTY.txt";
        Bundle tools = new Bundle();
        try {
            for (Path jar : LabTools.of(lab)) {
                tools.add(jar.getFileName().toString(), Files.readAllBytes(jar));
            }
            if (!tools.items().isEmpty() && !bundle.items().containsKey(path)) {
                ThirdPartyNotices.addTo(tools, path);
                bundle.add(path, tools.items().get(path).bytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the tools of %s cannot be read; rebuild the lab".formatted(lab.folder()), e);
        }
    }

    private void addCheckstyleNotice(Lab lab) {
        String path = folder(lab) + ThirdPartyNotices.CHECKSTYLE;
        if (!bundle.items().containsKey(path)) {
            lab.stated().checkstyle().ifPresent(rule -> bundle.add(path, ThirdPartyNotices.ofCheckstyle(rule.version())));
        }
    }

    private String folder(Lab lab) {
        return "%slabs/%s/".formatted(prefix, lab.manifest().id());
    }

    /** An editor that takes hidden tests for ordinary ones compiles them to where the public ones lie. */
    private static void refuseHidden(Lab lab, Path jar) throws IOException {
        if (!Files.exists(lab.hiddenJar())) {
            return;
        }
        TreeSet<String> both = new TreeSet<>(classes(jar));
        both.retainAll(classes(lab.hiddenJar()));
        if (!both.isEmpty()) {
            throw new InvalidLab(List.of("%s of %s has hidden tests in it (%s); has an editor compiled them there? "
                            .formatted(jar.getFileName(), lab.manifest().id(), both.first())
                    + "Delete labs/%s/target and build again".formatted(lab.manifest().id())));
        }
    }

    private static List<String> classes(Path jar) throws IOException {
        List<String> classes = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class")).forEach(classes::add);
        }
        return classes;
    }
}
