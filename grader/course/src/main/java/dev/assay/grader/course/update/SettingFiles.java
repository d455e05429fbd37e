package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.io.Sha256;
import dev.assay.grader.lab.Hints;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Notices that the files which decide a lab's scores have changed: its overrides, the course key and its sources. */
public record SettingFiles(CourseFolder folder, CourseFile course, String labId, Gradebook book) {
    private static final String LAB_FOLDER = "lab folder";
    private static final String LAB_FILES = "the lab's files";
    private static final String OVERRIDES_FILE = "overrides file";
    private static final String BUILT_FROM = "lab built from ";

    /** Precedes the digest of an overrides file. The value is the time at which another took its place, in milliseconds. */
    private static final String REPLACED_OVERRIDES = "replaced overrides file ";

    private static final String STEPS = "steps";
    private static final Pattern HIDDEN = Pattern.compile("(?i)/(?:\\.|(?:thumbs\\.db|desktop\\.ini)$)");

    /**
     * Records a problem if the lab, the overrides or the key have changed.
     *
     * @param packs where to look for the lab, before the folder that it was last graded from
     * @return what to tell staff about a changed or replaced lab. What was replaced is not recorded as a change
     */
    List<String> check(List<Path> packs) throws IOException {
        Optional<Path> recorded = book.history()
                .setting(labId, LAB_FOLDER)
                .filter(path -> !path.isEmpty() && course.labs().get(labId).namesSubmissions())
                .map(course.file()::resolveSibling);
        Optional<Path> sources = recorded.flatMap(last -> Stream.concat(
                        packs.stream().map(pack -> pack.resolve("labs").resolve(course.labOf(labId))), Stream.of(last))
                .filter(path -> Files.isReadable(path.resolve("lab.json")))
                .findFirst());
        folder.recordProblem(
                labId,
                ProblemType.LAB_NOT_FOUND,
                recorded.filter(_ -> sources.isEmpty()).map(Path::toString).orElse(""));

        List<String> changed = new ArrayList<>();
        digests(sources)
                .forEach((name, digest) -> book.history()
                        .setting(labId, name)
                        .filter(old -> !old.equals(digest))
                        .ifPresent(_ -> changed.add(name)));
        if (book.history().setting(labId, GradingSettings.OVERRIDES).isPresent()
                && !book.history().setting(labId, STEPS).orElse("").equals(steps())) {
            changed.add(STEPS);
        }
        for (Form earlier : List.of(Form.WITH_HINTS, Form.SYSTEM_DEPENDENT)) {
            if (changed.contains(LAB_FILES)
                    && book.history()
                            .setting(labId, LAB_FILES)
                            .equals(Optional.of(sourceDigest(sources.orElseThrow(), earlier)))) {
                changed.remove(LAB_FILES);
            }
        }
        LabVersions versions = new LabVersions(book, labId);
        List<String> notices = new ArrayList<>();
        if (changed.contains(LAB_FILES)) {
            Optional<String> objection = book.history()
                    .setting(labId, builtFrom(sources.orElseThrow()))
                    .flatMap(versions::objectionTo);
            objection.ifPresent(_ -> changed.remove(LAB_FILES));
            notices.add(objection.orElseGet(versions::cautionBeforeRegrade));
        }
        Optional<Path> overrides = course.labs().get(labId).overrides();
        if (changed.contains(OVERRIDES_FILE) && overrides.isPresent()) {
            Optional<Instant> replaced = versions.timeAfterSaving(replacementOf(overrides.get()), overrides.get());
            if (replaced.isPresent()) {
                changed.remove(OVERRIDES_FILE);
                notices.add(versions.overridesAdvice(replaced.get()));
            }
        }
        // The lab was graded before the course file listed it, or by a release that did not record the file.
        if (book.history().setting(labId, OVERRIDES_FILE).isEmpty()
                && course.labs().get(labId).overrides().isPresent()
                && book.history().setting(labId, GradingSettings.OVERRIDES).equals(Optional.of(""))) {
            changed.add(OVERRIDES_FILE);
        }
        folder.recordProblem(labId, ProblemType.OTHER_SETTINGS, String.join(", ", changed));
        return notices;
    }

    /** Lets commands that load no lab recognize this folder's overrides, also if an earlier release has replaced them. */
    public void recordReplacedOverrides(Instant time) throws IOException {
        Path file = course.labs().get(labId).overrides().orElseThrow();
        book.history().record(labId, replacementOf(file), Long.toString(time.toEpochMilli()));
    }

    private static String replacementOf(Path overrides) throws IOException {
        return REPLACED_OVERRIDES + Sha256.hex(Files.readAllBytes(overrides));
    }

    /**
     * Records that the lab is graded with the overrides and the key that the course file names now.
     *
     * @param sources the lab's folder in a pack, so that commands that load no lab notice an edit; empty for other labs
     */
    public void record(Optional<Path> sources) throws IOException {
        Path home = course.file().toAbsolutePath().normalize().getParent();
        // A pack inside the course folder moves with it.
        book.history()
                .record(
                        labId,
                        LAB_FOLDER,
                        sources.map(path -> path.toAbsolutePath().normalize())
                                .map(path -> path.startsWith(home) ? home.relativize(path) : path)
                                .map(Path::toString)
                                .orElse(""));
        Map<String, String> digests = digests(sources);
        Optional<String> earlier = book.history().setting(labId, OVERRIDES_FILE).filter(digest -> !digest.isEmpty());
        if (earlier.isPresent() && !earlier.get().equals(digests.getOrDefault(OVERRIDES_FILE, earlier.get()))) {
            book.history().record(labId, REPLACED_OVERRIDES + earlier.get(), Long.toString(System.currentTimeMillis()));
        }
        digests.forEach((name, digest) -> book.history().record(labId, name, digest));
        book.history().record(labId, STEPS, steps());
        folder.recordProblem(labId, ProblemType.OTHER_SETTINGS, "");
        folder.recordProblem(labId, ProblemType.LAB_NOT_FOUND, "");
    }

    /** Records which lab these sources give, so that commands that load no lab can recognize an older one. */
    public void recordBuild(Optional<Path> sources, String labDigest) throws IOException {
        if (sources.isPresent()) {
            book.history().record(labId, builtFrom(sources.get()), labDigest);
        }
    }

    private static String builtFrom(Path sources) throws IOException {
        return BUILT_FROM + sourceDigest(sources, Form.CURRENT);
    }

    /** The field that is missing for a setting that came from an option or the environment; empty if none is. */
    public Optional<String> forgottenField(GradingSettings now) {
        Ledger ledger = book.ledger();
        GradingSettings before = GradingSettings.recorded(ledger, labId);
        if (now.courseKey().isEmpty()
                && !before.courseKey().isEmpty()
                && ledger.setting(labId, "courseKey file").isEmpty()) {
            return Optional.of("courseKey");
        }
        return Optional.of("overrides")
                .filter(_ -> now.overrides().isEmpty()
                        && !before.overrides().isEmpty()
                        && ledger.setting(labId, STEPS).isEmpty()
                        && ledger.setting(labId, OVERRIDES_FILE).isEmpty());
    }

    private String steps() {
        return String.join(" ", new TreeSet<>(course.labs().get(labId).steps().orElse(List.of())));
    }

    /** Leaves out a file that cannot be read: a colleague who only exports need not have the key. */
    private Map<String, String> digests(Optional<Path> sources) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Map.Entry<String, Optional<Path>> field : Map.of(
                        OVERRIDES_FILE, course.labs().get(labId).overrides(), "courseKey file", course.courseKey())
                .entrySet()) {
            Optional<Path> file = field.getValue();
            if (file.isEmpty() || (Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
                digests.put(field.getKey(), file.isEmpty() ? "" : Sha256.hex(Files.readAllBytes(file.get())));
            }
        }
        if (sources.isPresent()) {
            digests.put(LAB_FILES, sourceDigest(sources.get(), Form.CURRENT));
        }
        return digests;
    }

    /** The forms of a digest of a lab's sources. Earlier releases have stored the last two. */
    private enum Form {
        CURRENT,
        WITH_HINTS,
        /** Also includes hidden files, and uses this system's separator and order. */
        SYSTEM_DEPENDENT
    }

    private static String sourceDigest(Path labFolder, Form form) throws IOException {
        boolean isAsReleased = form == Form.SYSTEM_DEPENDENT;
        Function<Path, String> name = file -> labFolder
                .relativize(file)
                .toString()
                .replace(File.separatorChar, isAsReleased ? File.separatorChar : '/');
        StringBuilder all = new StringBuilder();
        for (Path part : Stream.of("lab.json", "src", "lib")
                .map(labFolder::resolve)
                .filter(Files::exists)
                .toList()) {
            try (Stream<Path> files = Files.walk(part)) {
                for (Path file : files.filter(Files::isRegularFile)
                        .filter(one ->
                                isAsReleased || !HIDDEN.matcher(name.apply(one)).find())
                        .sorted(isAsReleased ? Comparator.naturalOrder() : Comparator.comparing(name))
                        .toList()) {
                    byte[] bytes = Files.readAllBytes(file);
                    boolean removesHints = form == Form.CURRENT && part.endsWith("lab.json");
                    all.append(name.apply(file))
                            .append(Sha256.hex(removesHints ? Hints.removeFromManifest(bytes) : bytes));
                }
            }
        }
        return CourseFolder.digest(all.toString());
    }
}
