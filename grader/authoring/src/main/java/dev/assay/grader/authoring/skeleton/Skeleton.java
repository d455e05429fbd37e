package dev.assay.grader.authoring.skeleton;

import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.PackFiles;
import dev.assay.grader.core.pack.SkeletonCopy;
import dev.assay.grader.core.stub.Stripper;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabPack;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The students' project of a lab, as it lies in the checkout under {@code skeletons/<lab>}: generated, committed, and
 * never edited by hand.
 */
public final class Skeleton {
    private static final String SOURCES = "src/main/java";
    private static final String TESTS = "src/test/java";

    /** What every project has, and the text that it is made of. */
    private static final Map<String, String> TEMPLATES = Map.of(
            "pom.xml", "pom.xml.template",
            "README.md", "README.md.template",
            ".gitignore", "gitignore.template",
            // Keeps Maven's own libraries from complaining about new Javas.
            ".mvn/jvm.config", "jvm.config.template");

    /** The built program, as seen from a project in the checkout. */
    private static final String HOME = "../../grader/cli/target/assay";

    private static final String PACK_HOME = "${env.ASSAY_HOME}";

    private static final String CHECKOUT_SETUP =
            "In a fresh clone, run `../../assay check` before you use Maven or an IDE. It builds the jars that they need.";
    private static final String PACK_SETUP =
            "Before you use it, set `ASSAY_LABS` and `ASSAY_HOME` as the lab pack's README describes.";

    private static final Pattern TOKEN = Pattern.compile("@([a-z.]+)@");

    /** What builds, editors and Git leave in a project; none of it is generated, none of it is looked at. */
    private static final Set<String> LEFT_ALONE =
            Set.of("target", "assay-out", ".idea", ".vscode", ".settings", ".classpath", ".project", ".factorypath",
                    ".git", ".github");

    /** The resources that are known to be text. */
    private static final Pattern CASE_FILE = Pattern.compile("(?i)" + JUnitSources.CASES + ".*\\.(in|args|out|ans|expected)");

    private final Installation installation;
    private final String labId;

    /**
     * The skeleton of a lab.
     *
     * @param installation the checkout, and the built jars whose versions the project names
     * @param labId the lab's id
     */
    public Skeleton(Installation installation, String labId) {
        this.installation = installation;
        this.labId = labId;
    }

    /**
     * What the project consists of.
     *
     * @return text by path below the project's folder, sorted; lines end with LF
     * @throws InvalidLab if the reference is not marked as it should be, or is not there
     * @throws IOException if something cannot be read
     */
    public SortedMap<String, String> files() throws IOException {
        if (isInAssaysCheckout()) {
            // The lab's tests are two folders away, so no copies are committed.
            return files(Layout.below(HOME, labId, "../../assay", "../../labs/%s/%s".formatted(labId, TESTS)));
        }
        // The program of a pack lies elsewhere, and elsewhere on every machine.
        String contract = "${project.basedir}/../../target/labs/%s/contract.jar".formatted(labId);
        return files(new Layout(PACK_HOME, contract, "assay", TESTS));
    }

    /**
     * What the project consists of where Assay lies elsewhere.
     *
     * @param home the folder with Assay's jars, as seen from the project, with slashes
     * @return as {@link #files()} does
     * @throws InvalidLab as {@link #files()} does
     * @throws IOException if something cannot be read
     */
    public SortedMap<String, String> files(String home) throws IOException {
        return files(Layout.below(home, labId, "./assay", TESTS));
    }

    /** Where a project finds Assay's jars, the contract, the launcher and the public tests. */
    private record Layout(String home, String contract, String launcher, String tests) {
        static Layout below(String home, String labId, String launcher, String tests) {
            String contract = "${assay.home}/labs/%s/contract.jar".formatted(labId);
            return new Layout("${project.basedir}/" + home, contract, launcher, tests);
        }
    }

    private SortedMap<String, String> files(Layout layout) throws IOException {
        LabManifest manifest = LabManifest.readHead(labFolder().resolve("lab.json"));
        SortedMap<String, String> files = new TreeMap<>(sources());
        Path tests = labFolder().resolve(TESTS);
        if (layout.tests().equals(TESTS) && Files.isDirectory(tests)) {
            read(tests).forEach((path, text) -> files.put(TESTS + "/" + path, text));
        }
        if (!layout.tests().equals(TESTS) && !manifest.guidance().steps().isEmpty()) {
            // Students work in the skeletons of Assay's checkout. Other projects get their settings when they are published.
            files.putAll(TestSettings.files(LabManifest.read(labFolder().resolve("lab.json")), layout.launcher()));
        }
        for (Map.Entry<String, String> template : TEMPLATES.entrySet()) {
            files.put(template.getKey(), filled(template.getValue(), manifest, layout));
        }
        if (manifest.has(Capability.IMPORTED_MATERIALS)) {
            TestJar compiled = TestJar.read(installation.labFolders().lab(labId).publicJar());
            files.put("pom.xml", junitPom(
                    JUnitSources.librariesOf(compiled, installation.labFolders().lab(labId), labFolder()),
                    "../../labs/%s/%s".formatted(labId, JUnitSources.LIBRARIES),
                    layout.home()));
            if (!layout.tests().equals(TESTS)) {
                String build = "\n  <build>\n";
                files.put("pom.xml", files.get("pom.xml")
                        .replace(build, build + "    <testSourceDirectory>%s</testSourceDirectory>\n".formatted(layout.tests())));
            }
            compiled.resources().forEach((path, bytes) -> {
                if (manifest.has(Capability.CONSOLE_PROGRAM) && CASE_FILE.matcher(path).matches()) {
                    files.put("src/test/resources/" + path, new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n"));
                }
            });
            files.put("README.md", filled("junit-README.md.template", manifest, layout));
            Path lombokConfig = LabTools.files(LabTools.of(installation.labFolders().lab(labId))).get(LabTools.LOMBOK_CONFIG);
            if (lombokConfig != null) {
                files.put(LabTools.LOMBOK_CONFIG, Files.readString(lombokConfig).replace("\r\n", "\n"));
            }
        }
        return files;
    }

    /** What students complete: made of the reference, or, in an installed program, as it was made before. */
    private SortedMap<String, String> sources() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        Path starter = labFolder().resolve("src/starter/java");
        if (Files.isDirectory(starter)) {
            read(starter).forEach((path, text) -> files.put(SOURCES + "/" + path, text));
            return files;
        }
        Path reference = installation.checkout(labId).resolve("solutions/" + labId + "/reference").resolve(SOURCES);
        if (!Files.isDirectory(reference)) {
            Path made = folder().resolve(SOURCES);
            if (Files.isDirectory(made) && !Files.exists(installation.checkout(labId).resolve("pom.xml"))) {
                read(made).forEach((path, text) -> files.put(SOURCES + "/" + path, text));
                return files;
            }
            throw new InvalidLab(List.of(
                    "solutions/%s/reference/%s: not found; the skeleton is generated from it".formatted(labId, SOURCES)));
        }
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, String> source : read(reference).entrySet()) {
            String place = "solutions/%s/reference/%s/%s".formatted(labId, SOURCES, source.getKey());
            try {
                Stripper.strip(place, source.getValue())
                        .ifPresent(text -> files.put(SOURCES + "/" + source.getKey(), text));
            } catch (InvalidLab e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidLab(problems);
        }
        return files;
    }

    /**
     * The pom.xml of a JUnit lab's project.
     *
     * @param courseLibraries the course's jars that the project's tests use
     * @param folder where the project finds these jars, with slashes
     * @param home where it finds Assay, as a path in a pom
     */
    public String junitPom(List<Path> courseLibraries, String folder, String home) throws IOException {
        Lab lab = installation.labFolders().lab(labId);
        String end = "  </dependencies>\n\n  <build>";
        List<Path> bundled = new ArrayList<>(TestLibraries.neededBy(lab, installation));
        if (TestLibraries.needsJqwik(lab)) {
            bundled.addAll(installation.childJars());
        }
        List<Path> junit = LabTools.junitOf(lab);
        if (bundled.stream().anyMatch(jar -> jar.getFileName().toString().startsWith("junit-4"))) {
            bundled.addAll(junit);
        }
        int release = lab.manifest().setup().release();
        String dependencies = TestDependencies.xml(bundled, courseLibraries, folder, home);
        if (lab.manifest().has(Capability.SIMULATED_THREADS) && !home.equals(PACK_HOME)) {
            dependencies += TestDependencies.exam(home);
        }
        String pom = filled("junit-pom.xml.template", lab.manifest(), Layout.below("", labId, "", TESTS))
                .replace(end, dependencies + end)
                .replace("release>25<", "release>%d<".formatted(release == 0 ? JUnitSetup.MAX_RELEASE : release));
        if (!junit.isEmpty()) {
            pom = TestDependencies.withJUnit(pom, junit.getFirst());
        }
        for (Path jar : LabTools.of(lab)) {
            pom = LabTools.isLombok(jar) ? TestDependencies.withLombok(pom, jar, end) : pom;
        }
        return TestDependencies.withSettings(pom, lab.manifest().setup().project());
    }

    private boolean isInAssaysCheckout() {
        return installation.home().startsWith(installation.checkout(labId));
    }

    private Path labFolder() {
        return installation.checkout(labId).resolve("labs").resolve(labId);
    }

    /** Where the project lies in the checkout. */
    public Path folder() {
        return installation.checkout(labId).resolve("skeletons").resolve(labId);
    }

    /**
     * Writes the project, and takes away what is no longer part of it. If the lab is built, its copy is updated too.
     *
     * @return paths from the checkout of all files that were written, changed or deleted; empty if all was right
     *     already
     */
    public List<String> write() throws IOException {
        SortedMap<String, String> wanted = files();
        SortedMap<String, String> present = present();
        List<String> changed = new ArrayList<>();
        for (Map.Entry<String, String> file : wanted.entrySet()) {
            if (!file.getValue().equals(present.get(file.getKey()))) {
                Path path = folder().resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
                changed.add(place(file.getKey()));
            }
        }
        for (String path : present.keySet()) {
            if (!wanted.containsKey(path)) {
                Files.delete(folder().resolve(path));
                changed.add(place(path));
            }
        }
        Path built = installation.packOf(labId).map(LabPack::built).orElse(installation.labs());
        Path project = installation.checkout(labId);
        if (built.startsWith(project) && Files.isDirectory(built.resolve(labId))) {
            new SkeletonCopy(project, built, labId).update();
        }
        return changed;
    }

    /**
     * Holds the project that is there against the one that would be written.
     *
     * @return one sentence for each file that differs; empty if none does
     */
    public List<String> check() throws IOException {
        SortedMap<String, String> wanted = files();
        SortedMap<String, String> present = present();
        List<String> differences = new ArrayList<>();
        wanted.forEach((path, text) -> {
            String there = present.get(path);
            if (there == null) {
                differences.add(place(path) + " is missing");
            } else if (!compared(path, there).equals(compared(path, text))) {
                differences.add("%s differs in line %d".formatted(place(path), firstDifference(there, text)));
            }
        });
        present.keySet().stream()
                .filter(path -> !wanted.containsKey(path))
                .forEach(path -> differences.add(place(path) + " is not part of the skeleton"));
        if (!differences.isEmpty()) {
            differences.add("run `assay skeleton %s` to regenerate it".formatted(labId));
        }
        return differences;
    }

    /** A newer library, Maven plugin, JVM option or comment in Assay does not make a pack's skeleton out of date. */
    private String compared(String path, String text) {
        return path.equals("pom.xml") && !isInAssaysCheckout()
                ? text.replaceAll("<version>\\d+\\.[\\w.-]+</version>", "<version/>")
                        .replaceAll("(?s)\\s*(<!--.*?-->|<argLine>.*?</argLine>)", "")
                : text;
    }

    private static int firstDifference(String one, String other) {
        List<String> a = one.lines().toList();
        List<String> b = other.lines().toList();
        int line = 0;
        while (line < a.size() && line < b.size() && a.get(line).equals(b.get(line))) {
            line++;
        }
        return line + 1;
    }

    private String place(String path) {
        return "skeletons/%s/%s".formatted(labId, path);
    }

    private SortedMap<String, String> present() throws IOException {
        return Files.isDirectory(folder()) ? read(folder()) : new TreeMap<>();
    }

    /** All files below a folder, by path with slashes, with LF at the ends of lines. */
    private static SortedMap<String, String> read(Path folder) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) walk.filter(Files::isRegularFile)::iterator) {
                Path relative = folder.relativize(file);
                if (!LEFT_ALONE.contains(relative.getName(0).toString()) && !relative.toString().endsWith(".iml")
                        && !PackFiles.isClutter(file)) {
                    files.put(relative.toString().replace('\\', '/'), file.toString().endsWith(".java")
                            ? JUnitSources.text(file, file.toString())
                            : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n"));
                }
            }
        }
        return files;
    }

    private String filled(String template, LabManifest manifest, Layout layout) throws IOException {
        Map<String, String> values = Map.ofEntries(
                Map.entry("lab.id", manifest.id()),
                Map.entry("lab.title", manifest.title()),
                Map.entry("lab.package", manifest.studentPackage()),
                Map.entry("lab.contract", layout.contract()),
                Map.entry("lab.tests", layout.tests()),
                Map.entry("launcher", layout.launcher()),
                Map.entry("setup", isInAssaysCheckout() ? CHECKOUT_SETUP : PACK_SETUP),
                Map.entry("assay.home", layout.home()),
                Map.entry("junit.version", installation.versionOf("junit-jupiter-api")),
                Map.entry("jqwik.version", installation.versionOf("jqwik-api")));
        try (InputStream in = Skeleton.class.getResourceAsStream(template)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
            return TOKEN.matcher(text)
                    .replaceAll(token -> Matcher.quoteReplacement(escaped(values.get(token.group(1)))));
        }
    }

    private static String escaped(String text) {
        return TestDependencies.escaped(text).replace("--", "- -");
    }
}
