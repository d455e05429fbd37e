package dev.assay.grader.cli;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.ProgramFiles;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What no student may read about hidden tests: seeds, names of classes and methods, lines and texts of their sources;
 * and in what is published, the solutions. Ids, titles, hints and the sentences of violations are not secret.
 */
final class Secrets {
    /** Violations, and what test beds make violations of: {@code awaitLeader("the leader crashed")}. */
    private static final Pattern SENTENCE =
            Pattern.compile("(?s)(Violation\\.of|FixedText\\.of|Require\\.(that|matches)|\\b(await|require|vote)\\w*)\\(.*?\\);");
    private static final Pattern PUBLIC_WORDS =
            Pattern.compile("(?s)\\b(title|hint) = (\"(?:[^\"\\\\]|\\\\.)*\"[\\s+]*)+");
    /** Quotes only public names: a stress test, and methods of the contract. */
    private static final Pattern WORKLOAD = Pattern.compile("@AlsoRuns\\([^)]*\\)");
    private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*)\"");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w*)");
    private static final int SHORTEST_LINE = 25;
    private static final int SHORTEST_TEXT = 9;

    private final Set<String> words = new LinkedHashSet<>();
    /** Those among them that stand in quotes. */
    private final Set<String> texts = new LinkedHashSet<>();
    private final Set<String> seeds = new LinkedHashSet<>();
    private final Set<Long> numbers = new HashSet<>();

    /** Built on first use, when the sets above are complete. */
    private Function<String, List<String>> finder;

    private List<String> studentPackages;

    private Secrets() {}

    /** Of one lab's hidden tests: for what is written about a submission, which may well be like the solution. */
    static Secrets of(String labId) throws Exception {
        return of(labId, rootSeed());
    }

    /**
     * Of one lab's hidden tests in a course with a key.
     *
     * @param root what their schedules derive from
     */
    static Secrets of(String labId, long root) throws Exception {
        Secrets secrets = new Secrets();
        secrets.seed(root);
        secrets.hiddenTests(Checkout.root().resolve("labs").resolve(labId), root);
        return secrets;
    }

    /**
     * Of all labs' hidden tests and solutions: for what is published. What published sources say too is no secret, nor
     * is what a test tells in its title or asks in the words of the handout.
     */
    static Secrets ofTheHouse() throws Exception {
        Secrets secrets = new Secrets();
        List<String> told = new ArrayList<>();
        for (Path source : publicSources()) {
            told.add(Files.readString(source));
        }
        told.add(licences());
        for (Path lab : labs()) {
            secrets.hiddenTests(lab, rootSeed());
            told.add(secrets.solution(Checkout.root().resolve("solutions").resolve(lab.getFileName())));
            for (JsonElement test : manifest(lab).getAsJsonArray("tests")) {
                told.add(test.getAsJsonObject().get("title").getAsString());
                told.add(test.getAsJsonObject().get("hint").getAsString());
            }
        }
        secrets.designMaterial();
        secrets.fingerprints();
        // A few words in quotes may well be somebody else's.
        secrets.words.removeIf(word -> word.length() < SHORTEST_LINE && secrets.texts.contains(word));
        Search search = Search.ofWords(secrets.words);
        for (String text : told) {
            secrets.words.removeAll(search.in(text));
            TYPE.matcher(text).results().forEach(type -> secrets.words.removeAll(namesOf(type.group(1))));
        }
        Search questions = Search.ofWords(secrets.texts);
        try (Stream<Path> handouts = Files.list(Checkout.root().resolve("handouts"))) {
            for (Path handout : handouts.filter(file -> file.toString().endsWith(".md")).toList()) {
                secrets.words.removeAll(questions.in(Files.readString(handout)));
            }
        }
        return secrets;
    }

    /** The first hashes of the fingerprints of each lab's solutions, as a built lab stores them. */
    private void fingerprints() throws IOException {
        for (Path lab : labs()) {
            byte[] json = SolutionDigests.find(Installation.fromSystemProperties(), lab.getFileName().toString())
                    .orElseThrow()
                    .json();
            Pattern.compile("(?<=\\[)(-?\\d+,){4}-?\\d+")
                    .matcher(new String(json, StandardCharsets.UTF_8))
                    .results()
                    .forEach(found -> words.add(found.group()));
        }
    }

    /** The lines of model answers and markers' guides, and the names by which a page would link to them. */
    private void designMaterial() throws IOException {
        for (Path page : DesignExerciseTest.staffPages()) {
            Files.readString(page).lines().map(String::strip).filter(line -> line.length() >= SHORTEST_LINE).forEach(words::add);
        }
        words.addAll(DesignExerciseTest.STAFF_NAMES);
    }

    /** Lawyers write sentences that a test may end with, too. */
    private static String licences() throws IOException {
        Bundle program = new Bundle();
        new ProgramFiles(program, "").addAllJars(Installation.fromSystemProperties());
        return new String(program.items().get("THIRD-PARTY.txt").bytes(), StandardCharsets.UTF_8);
    }

    /** The packages that students write, as paths. */
    synchronized List<String> studentPackages() throws IOException {
        if (studentPackages == null) {
            studentPackages = readStudentPackages();
        }
        return studentPackages;
    }

    private static List<String> readStudentPackages() throws IOException {
        List<String> packages = new ArrayList<>();
        for (Path lab : labs()) {
            LabManifest manifest = LabManifest.read(lab.resolve("lab.json"));
            packages.add(manifest.junit().map(junit -> junit.classes().getFirst().replaceFirst("\\.\\w+$", ""))
                    .orElse(manifest.studentPackage()).replace('.', '/'));
        }
        return packages;
    }

    private static JsonObject manifest(Path lab) throws IOException {
        return JsonParser.parseString(Files.readString(lab.resolve("lab.json"))).getAsJsonObject();
    }

    private static List<Path> labs() throws IOException {
        try (Stream<Path> modules = Files.list(Checkout.root().resolve("labs"))) {
            return modules.filter(module -> Files.exists(module.resolve("lab.json"))).sorted().toList();
        }
    }

    /** What students get by decision: contracts, public tests with their test beds, and the program. */
    private static List<Path> publicSources() throws IOException {
        return Stream.of(ProjectFiles.in(Checkout.root().resolve("labs")), ProjectFiles.in(Checkout.root().resolve("grader")))
                .flatMap(List::stream)
                .filter(file -> file.toString().matches(".*\\.(java|txt|template)"))
                .filter(file -> {
                    String path = Checkout.root().relativize(file).toString().replace('\\', '/');
                    return path.contains("/src/main/")
                            || path.matches("labs/[^/]+/src/(test|run)/java/(dev/assay/labs|gateway)/.*");
                })
                .toList();
    }

    private void hiddenTests(Path lab, long root) throws Exception {
        LabManifest stated = LabManifest.read(lab.resolve("lab.json"));
        for (JsonElement element : manifest(lab).getAsJsonArray("tests")) {
            JsonObject test = element.getAsJsonObject();
            if (test.get("visibility").getAsString().equals("hidden")) {
                for (long seed : seeds(root, test.get("id").getAsString(), (test.has("schedules") ? test : manifest(lab)).get("schedules").getAsInt())) {
                    seed(seed);
                }
                // A method that a stress test shares is published with it.
                if (stated.guidance().stressTestOf(stated.test(test.get("id").getAsString()).orElseThrow()).isEmpty()) {
                    method(test.get("method").getAsString());
                }
            }
        }
        try (Stream<Path> files = Files.walk(lab.resolve("src/hidden/java"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                source(Files.readString(file));
            }
        }
    }

    /** Takes the lines that a skeleton leaves out, and gives back those that it keeps. */
    private String solution(Path lab) throws IOException {
        List<String> kept = new ArrayList<>();
        try (Stream<Path> files = Files.walk(lab.resolve("reference/src/main/java"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                boolean isSolution = false;
                for (String line : Files.readString(file).lines().map(String::strip).toList()) {
                    if (line.equals("// BEGIN SOLUTION") || line.equals("// END SOLUTION")) {
                        isSolution = line.equals("// BEGIN SOLUTION");
                    } else if (!isSolution || line.startsWith("// STUB: ")) {
                        kept.add(line.replaceFirst("^// STUB: *", ""));
                    } else if (line.length() >= SHORTEST_LINE && !line.startsWith("import ")) {
                        words.add(line);
                    }
                }
            }
        }
        return String.join("\n", kept);
    }

    /** A seed of a test as the child derives it, in hexadecimal digits. */
    static String hexadecimalSeed(String testId, int index) throws Exception {
        return Long.toHexString(seeds(rootSeed(), testId, index + 1)[index]);
    }

    private static long rootSeed() throws Exception {
        try (URLClassLoader child = childJars()) {
            return (long) child.loadClass("dev.assay.exam.protocol.ExaminationOrder").getField("STANDARD_ROOT_SEED").get(null);
        }
    }

    private static long[] seeds(long root, String testId, int count) throws Exception {
        try (URLClassLoader child = childJars()) {
            Method mix = child.loadClass("dev.assay.simulator.Mix")
                    .getMethod("of", long.class, String.class, long[].class);
            long[] seeds = new long[count];
            for (int index = 0; index < count; index++) {
                seeds[index] = (long) mix.invoke(null, root, testId, new long[] {index});
            }
            return seeds;
        }
    }

    /** The classes of the child, which are on no class path here. */
    private static URLClassLoader childJars() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("assay.home")).resolve("box"))) {
            return new URLClassLoader(
                    jars.map(Secrets::url).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private void seed(long seed) {
        numbers.add(seed);
        seeds.add(Long.toString(seed));
        seeds.add(Long.toUnsignedString(seed));
        seeds.add(Long.toHexString(seed));
    }

    /**
     * A class by its full name and by its name with what follows it in code, which covers its methods too; the name of
     * a method by itself where it is more than an English word.
     */
    private void method(String method) {
        String type = method.substring(0, method.indexOf('#'));
        String name = method.substring(method.indexOf('#') + 1);
        String simple = type.substring(type.lastIndexOf('.') + 1);
        words.addAll(List.of(type.substring(0, type.lastIndexOf('.')), type.replace('.', '/')));
        words.addAll(namesOf(simple));
        if (!name.equals(name.toLowerCase(Locale.ROOT))) {
            words.add(name);
        }
    }

    /** A class's simple name with what follows it in code, in messages and in files. */
    private static List<String> namesOf(String simple) {
        return List.of(simple + "#", simple + ".", simple + ".java", simple + ".class", simple + "$");
    }

    private void source(String text) {
        text.lines()
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST_LINE && !line.startsWith("import "))
                .filter(line -> !line.startsWith("\""))
                .forEach(words::add);
        String secret = PUBLIC_WORDS.matcher(SENTENCE.matcher(text).replaceAll("")).replaceAll("");
        Matcher literals = TEXT.matcher(WORKLOAD.matcher(secret).replaceAll(""));
        while (literals.find()) {
            if (literals.group(1).length() >= SHORTEST_TEXT) {
                words.add(literals.group(1));
                texts.add(literals.group(1));
            }
        }
    }

    int count() {
        return words.size() + seeds.size();
    }

    /** The secrets that stand in a text. */
    List<String> in(String text) {
        return finder().apply(text);
    }

    /** Finds the secrets in one text after the other. */
    synchronized Function<String, List<String>> finder() {
        if (finder == null) {
            finder = newFinder();
        }
        return finder;
    }

    private Function<String, List<String>> newFinder() {
        Search forWords = Search.ofWords(words);
        Search forSeeds = Search.of(seeds);
        return text -> Stream.concat(
                        forWords.in(text).stream(), forSeeds.in(text.toLowerCase(Locale.ROOT)).stream())
                .toList();
    }

    /** Whether a number is the seed of a hidden test. */
    boolean isSeed(long number) {
        return numbers.contains(number);
    }
}
