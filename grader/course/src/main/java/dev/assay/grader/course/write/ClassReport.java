package dev.assay.grader.course.write;

import com.samskivert.mustache.Mustache;
import dev.assay.exam.protocol.Finished;
import dev.assay.grader.core.pack.Fingerprint;
import dev.assay.grader.core.score.Points;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.LinkedGroups;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.html.HtmlReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a class has done in a lab, as one HTML page that needs nothing else: the spread of scores, what each test has
 * cost, and which mistakes were made together. For instructors.
 */
public final class ClassReport {
    private static final int BINS = 10;
    private static final int MOST_CLUSTERS = 12;
    private static final int MAX_COSTLIEST = 5;
    private static final int MOST_WAYS = 3;
    private static final int MOST_PAIRS = 20;
    private static final int MOST_CHARS = 300;
    private static final double HUNDREDTHS = 100.0;
    /** Behind every digest. */
    private static final String LAST = "~";

    private final String title;
    private final Map<String, Attempt> counted = new TreeMap<>();
    private final List<Mark> marks;
    private final Predicate<Mark> isWithheld;
    private final Optional<Similarity> similarity;
    private final boolean isAnonymous;
    private final Map<String, String> names = new HashMap<>();
    private final int testPoints;
    private Optional<LabAttention> attention = Optional.empty();
    private BiFunction<Attempt, String, Optional<String>> statements = (_, _) -> Optional.empty();

    /**
     * @param title the lab's name for people
     * @param marks the final grades of everybody who takes the course; the page describes the attempts that count
     * @param isWithheld whether the exports leave a grade out, as the mean and the histogram then do
     * @param similarity which submissions look alike; empty if nobody has compared them
     * @param isAnonymous whether numbers stand in place of names
     */
    public ClassReport(
            String title,
            List<Mark> marks,
            Predicate<Mark> isWithheld,
            Optional<Similarity> similarity,
            boolean isAnonymous) {
        this.isWithheld = isWithheld;
        this.title = title;
        this.marks = List.copyOf(marks);
        this.similarity = similarity;
        this.isAnonymous = isAnonymous;
        testPoints = marks.stream().map(mark -> mark.lab().testPoints()).filter(points -> points > 0).findFirst()
                .orElse(LabManifest.MAX_POINTS);
        marks.forEach(mark -> mark.attempt().ifPresent(attempt -> counted.put(mark.student().id(), attempt)));
        marks.stream()
                .map(Mark::student)
                // Marks come in the order of ids, and whoever knows those could count.
                .sorted(Comparator.comparing(student -> isAnonymous && counted.containsKey(student.id())
                        ? counted.get(student.id()).digest()
                        : LAST))
                .forEach(student -> names.put(student.id(), isAnonymous
                        ? "student " + (names.size() + 1)
                        : shown(student)));
    }

    /** The report on a lab, which also has its open problems, and explains rules in the words of the lab's tests. */
    public static ClassReport of(
            String title, Term term, String labId, ClassStore store, Optional<Similarity> similarity, boolean isAnonymous) {
        ClassReport report = new ClassReport(title, term.marks(labId), term::isWithheld, similarity, isAnonymous);
        report.attention = Optional.of(new LabAttention(term, labId, report::sortedNames, isAnonymous));
        report.statements = (attempt, rule) -> ScoreJson.read(store.scoreJson(attempt.grade())).tests().stream()
                .filter(test -> test.rule().equals(Optional.of(rule)))
                .flatMap(test -> test.statement().stream())
                .findFirst();
        return report;
    }

    /** The name with the id, by which other commands know the student; the id alone where there is no name. */
    private static String shown(Student student) {
        String name = PrintableText.line(student.name(), MOST_CHARS);
        return student.name().equals(student.id())
                ? name
                : "%s (%s)".formatted(name, PrintableText.line(student.id(), MOST_CHARS));
    }

    /**
     * The page. The same data give the same text.
     *
     * @param compared the attempts among which identical submissions are listed, see {@code ComparedAttempts}
     * @param matches empty if the lab's solutions are unknown
     */
    public String html(Collection<Attempt> compared, Optional<CodeMatches> matches) {
        Map<String, Object> page = new HashMap<>();
        List<Integer> points = marks.stream()
                .filter(isWithheld.negate())
                .flatMap(mark -> mark.points().stream())
                .sorted()
                .toList();
        long withheld = marks.stream().filter(isWithheld).count();
        page.put("withheld", withheld == 0 ? "" : Wording.count(withheld, "withheld grade"));
        page.put("style", style());
        page.put("attention", attention.stream().map(LabAttention::section).toList());
        page.put("testPoints", StoredScore.points(testPoints));
        long untested = counted.values().stream().filter(attempt -> !attempt.score().isGraded()).count();
        page.put("untested", untested == 0 ? "" : Wording.count(untested, "submission"));
        page.put("grades", grades());
        page.put("title", title);
        page.put("students", marks.size());
        page.put("handedIn", counted.size());
        page.put("mean", points.isEmpty() ? "–" : decimal(points.stream().mapToInt(i -> i).average().orElseThrow()));
        page.put("median", points.isEmpty() ? "–" : decimal(median(points)));
        int maxPoints = marks.isEmpty() ? LabManifest.MAX_POINTS : marks.getFirst().lab().maxPoints();
        page.put("maxPoints", StoredScore.points(maxPoints));
        page.put("bars", bars(points, maxPoints));
        page.put("unwritten", unwritten());
        page.put("known", similarity.stream().map(one -> known(one.known())).toList());
        page.put("tests", tests());
        page.put("rules", rules());
        List<Map<String, Object>> clusters = clusters();
        page.put("clusters", clusters.stream().limit(MOST_CLUSTERS).toList());
        page.put("moreClusters", omitted(clusters.size(), MOST_CLUSTERS, "rarer pattern"));
        page.put(
                "morePairs",
                omitted(similarity.map(one -> one.pairs().size()).orElse(0), MOST_PAIRS, "less similar pair"));
        page.put("costliestCount", MAX_COSTLIEST);
        page.put("copies", copies(compared));
        page.put("codeMatches", matches.stream().map(this::codeMatches).toList());
        page.put("isCompared", similarity.isPresent());
        page.put("pairs", pairs());
        page.put("groups", similarity.stream().flatMap(one -> one.linkedGroups().stream()).map(this::group).toList());
        page.put("groupPercent", Similarity.GROUP_PERCENT);
        page.put("notCompared", similarity.map(one -> namesOf(one.notCompared())).orElse(""));
        page.put("dearest", dearest());
        page.put("ungradable", ungradable());
        page.put("corrected", corrected());
        page.put("isCorrected", !corrected().isEmpty());
        page.put("waiting", namesOf(marks.stream().filter(Mark::isWaiting).map(mark -> mark.student().id()).toList()));
        page.put("missing", marks.stream()
                .filter(mark -> !counted.containsKey(mark.student().id()) && !mark.isExcused() && !mark.isWaiting())
                .map(mark -> names.get(mark.student().id()) + (mark.isTooLate() ? " (too late to count)" : ""))
                .toList());
        page.put("has", Stream.of("unwritten", "copies", "ungradable", "missing", "dearest")
                .collect(Collectors.toMap(list -> list, list -> !((List<?>) page.get(list)).isEmpty())));
        page.put("isAnonymous", isAnonymous);
        return Mustache.compiler()
                .emptyStringIsFalse(true)
                .compile(Resources.text(ClassReport.class, "class-report.mustache"))
                .execute(page);
    }

    static String style() {
        return Resources.text(HtmlReport.class, "colours.css") + Resources.text(ClassReport.class, "class-report.css");
    }

    /** Says what a list leaves out; empty text if it is complete. */
    private static String omitted(int size, int limit, String noun) {
        return size <= limit ? "" : "Not shown: %s.".formatted(Wording.count(size - limit, noun));
    }

    /** The points that a test has cost after corrections, in hundredths. */
    private static int lost(Attempt attempt, StoredScore.Test test) {
        return test.max() - attempt.pointsOfTest(test.id(), LabManifest.MAX_POINTS).orElse(test.score());
    }

    /** The failures in code that the student has written, unless staff have given the points back. */
    private static Stream<StoredScore.Test> bugs(Attempt attempt) {
        return attempt.score().tests().stream()
                .filter(test -> test.showsBug() && lost(attempt, test) > 0)
                .filter(_ -> attempt.receipt().filter(Receipt::isStarter).isEmpty());
    }

    /** The highest first; the order of ids would identify anonymous students. */
    private List<Map<String, String>> grades() {
        return marks.stream()
                .sorted(Comparator.comparingInt((Mark mark) -> -mark.points().orElse(-1))
                        .thenComparing(mark -> names.get(mark.student().id())))
                .map(mark -> Map.of("student", names.get(mark.student().id()), "grade", Term.cell(mark, isWithheld.test(mark)),
                        "reason", attention.flatMap(one -> one.anchorOf(mark)).orElse("")))
                .toList();
    }

    private static double median(List<Integer> sorted) {
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2.0;
    }

    static String decimal(double hundredths) {
        return String.format(Locale.ROOT, "%.1f", hundredths / HUNDREDTHS);
    }

    private static List<Map<String, Object>> bars(List<Integer> points, int maxPoints) {
        int[] counts = new int[BINS];
        points.forEach(one -> counts[Math.clamp(one * BINS / maxPoints, 0, BINS - 1)]++);
        int highest = Math.max(1, Arrays.stream(counts).max().orElse(1));
        List<Map<String, Object>> bars = new ArrayList<>();
        for (int i = 0; i < BINS; i++) {
            bars.add(Map.of(
                    "percent", 100 * counts[i] / highest, "count", counts[i],
                    "label", "%d–%d".formatted(i * 10, i == BINS - 1 ? 100 : i * 10 + 9)
                            + (maxPoints == LabManifest.MAX_POINTS ? "" : " %")));
        }
        return bars;
    }

    /** One student's result in one test. */
    private record Outcome(Attempt attempt, StoredScore.Test test) {
        int lost() {
            return ClassReport.lost(attempt, test);
        }
    }

    /** Every test with points, the costliest first: who passed it, what it has cost the class, and by which rules. */
    private List<Map<String, Object>> tests() {
        Map<String, List<Outcome>> byId = new LinkedHashMap<>();
        counted.values().stream()
                .filter(attempt -> attempt.score().isGraded())
                .flatMap(attempt -> attempt.score().tests().stream().map(test -> new Outcome(attempt, test)))
                .filter(one -> one.test().max() > 0)
                .forEach(one -> byId.computeIfAbsent(one.test().id(), _ -> new ArrayList<>())
                        .add(one));
        return byId.values().stream()
                .sorted(Comparator.comparingInt(
                        all -> -all.stream().mapToInt(Outcome::lost).sum()))
                .map(this::testRow)
                .toList();
    }

    private Map<String, Object> testRow(List<Outcome> all) {
        long passed = all.stream().filter(one -> one.lost() == 0).count();
        List<Map<String, Object>> rules = all.stream()
                .filter(one -> bugs(one.attempt()).anyMatch(one.test()::equals))
                .collect(Collectors.groupingBy(
                        one -> one.test().rule().orElse("?"), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(rule -> Map.<String, Object>of(
                        "rule", PrintableText.line(rule.getKey(), MOST_CHARS),
                        "anchor", anchor(rule.getKey()),
                        "count", rule.getValue()))
                .toList();
        // One failure in a large class must not be rounded away, and neither must one success.
        long percent = Math.round(100.0 * passed / all.size());
        return Map.of(
                "id", all.getFirst().test().id(),
                "title", all.getFirst().test().title(),
                "passed", passed + " of " + all.size(),
                "percent", passed == 0 || passed == all.size() ? percent : Math.clamp(percent, 1, 99),
                "lost", meanLost((double) all.stream().mapToInt(Outcome::lost).sum() / all.size()),
                "rules", rules);
    }

    /** Takes hundredths out of 100 points. On a smaller scale, one decimal would round small losses away. */
    private String meanLost(double hundredths) {
        double scaled = hundredths * testPoints / LabManifest.MAX_POINTS;
        return testPoints < LabManifest.MAX_POINTS ? String.format(Locale.ROOT, "%.2f", scaled / HUNDREDTHS) : decimal(scaled);
    }

    private static String anchor(String rule) {
        return "rule-" + HexFormat.of().formatHex(rule.getBytes(StandardCharsets.UTF_8));
    }

    /** A submission that broke a rule: the points that it lost by that, and how it came about. */
    private record Breach(Attempt attempt, int lost, String chain, String message) {
        static Breach of(Attempt attempt, List<StoredScore.Test> tests) {
            return new Breach(
                    attempt,
                    tests.stream().mapToInt(test -> ClassReport.lost(attempt, test)).sum(),
                    // The shortest one is the best explanation, and the same for who made the same mistake.
                    tests.stream()
                            .flatMap(test -> Optional.ofNullable(attempt.grade().chains().get(test.id())).stream())
                            .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                            .orElse(""),
                    tests.stream().flatMap(test -> test.message().map(Finished::withoutCalls).stream()).findFirst().orElse(""));
        }
    }

    /** Every broken rule: what it has cost the class, and the ways in which it was broken, with who did it so. */
    private List<Map<String, Object>> rules() {
        Map<String, List<Breach>> byRule = new TreeMap<>();
        long graded = counted.values().stream().filter(attempt -> attempt.score().isGraded()).count();
        for (Attempt attempt : counted.values()) {
            bugs(attempt)
                    .collect(Collectors.groupingBy(test -> test.rule().orElse("?")))
                    .forEach((rule, tests) ->
                            byRule.computeIfAbsent(rule, unused -> new ArrayList<>()).add(Breach.of(attempt, tests)));
        }
        return byRule.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        rule -> -rule.getValue().stream().mapToInt(Breach::lost).sum()))
                .map(rule -> Map.<String, Object>of(
                        "rule", PrintableText.line(rule.getKey(), MOST_CHARS),
                        "anchor", anchor(rule.getKey()),
                        "statement", statements.apply(rule.getValue().getFirst().attempt(), rule.getKey())
                                .map(text -> PrintableText.line(Wording.firstLine(text), MOST_CHARS)).orElse(""),
                        "message", PrintableText.line(Wording.firstLine(rule.getValue().getFirst().message()), MOST_CHARS),
                        "count", rule.getValue().size(),
                        "lost", meanLost((double) rule.getValue().stream().mapToInt(Breach::lost).sum() / graded),
                        "ways", ways(rule.getValue()),
                        "moreWays",
                        rule.getValue().stream().map(Breach::chain).distinct().count() <= MOST_WAYS
                                ? ""
                                : "Only the %d most common sequences are shown.".formatted(MOST_WAYS)))
                .toList();
    }

    private List<Map<String, Object>> ways(List<Breach> breaches) {
        return breaches.stream().collect(Collectors.groupingBy(Breach::chain)).entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, List<Breach>>>comparingInt(way -> -way.getValue().size())
                        .thenComparing(Map.Entry::getKey))
                .limit(MOST_WAYS)
                .map(way -> Map.<String, Object>of(
                        "chain", way.getKey().isEmpty() ? "" : PrintableText.line(way.getKey(), MOST_CHARS) + ": ",
                        "students", named(way.getValue().stream().map(Breach::attempt).toList())))
                .toList();
    }

    /** Who has handed in the same sources as somebody else, to the byte: the largest groups first. */
    private List<Map<String, Object>> copies(Collection<Attempt> compared) {
        return compared.stream()
                .filter(attempt -> attempt.stored().wasRead() && counted.containsKey(attempt.student().id()))
                .collect(Collectors.groupingBy(Attempt::digest, TreeMap::new, Collectors.toList()))
                .values().stream()
                .filter(group -> group.size() > 1)
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .map(group -> Map.<String, Object>of(
                        "count", group.size(),
                        "points", group.getFirst().score().isGraded()
                                ? "test score " + StoredScore.points(Points.scaled(group.getFirst().score().score(), testPoints))
                                : "not graded",
                        "students", named(group)))
                .toList();
    }

    private Map<String, Object> codeMatches(CodeMatches matches) {
        Stream<String> lines = matches.withSolutions().stream()
                .map(match -> names.get(match.student()) + ": " + match.description()
                        + (isAnonymous || match.files().isEmpty()
                                ? ""
                                : " (%s)".formatted(PrintableText.line(String.join(", ", match.files()), MOST_CHARS))));
        Stream<String> groups = matches.groups().stream().map(this::group);
        return Map.of(
                // The order of ids would identify anonymous students.
                "matches", (isAnonymous ? lines.sorted() : lines).toList(),
                "matchingGroups", (isAnonymous ? groups.sorted() : groups).toList(),
                "hasDigests", !matches.solutions().digests().isEmpty(),
                "isSolutionChecked", !matches.solutions().digests().isEmpty() || matches.solutions().programs().stream()
                        .anyMatch(one -> one.size() >= Fingerprint.MIN_PASSAGES),
                "hasFingerprints", !matches.solutions().programs().isEmpty(),
                "percent", Fingerprint.MATCH_PERCENT,
                "tooShort", matches.tooShort() == 0 ? "" : Wording.count(matches.tooShort(), "submission"),
                "isShort", matches.solutions().isShort(),
                "skipped", matches.solutions().skipped());
    }

    private String group(LinkedGroups.Group group) {
        Similarity.Pair weakest = group.weakestLink();
        return "%s (weakest link %d %%: %s)".formatted(
                sortedNames(group.students()), weakest.percent(), sortedNames(List.of(weakest.one(), weakest.other())));
    }

    /** The order of ids would identify anonymous students. */
    private String sortedNames(List<String> studentIds) {
        return studentIds.stream().map(id -> names.getOrDefault(id, "?")).sorted().collect(Collectors.joining(", "));
    }

    /** What instructors have decided about the submissions that count. */
    private List<Map<String, Object>> corrected() {
        return marks.stream()
                .flatMap(mark -> mark.corrections().stream().map(correction -> Map.<String, Object>of(
                        "student", names.get(mark.student().id()),
                        // Reasons name people.
                        "what", isAnonymous ? "points corrected" : PrintableText.line(
                                correction.sentence(mark.attempt().orElseThrow().score(), testPoints), MOST_CHARS))))
                .toList();
    }

    private List<Map<String, Object>> pairs() {
        return similarity.stream()
                .flatMap(one -> one.pairs().stream())
                .limit(MOST_PAIRS)
                .map(pair -> Map.<String, Object>of(
                        "percent", pair.percent(), "students", namesOf(List.of(pair.one(), pair.other()))))
                .toList();
    }

    private Map<String, Object> known(Similarity.Known known) {
        return Map.of(
                "solutions", Wording.count(known.solutions(), "solution"),
                "earlier", Wording.count(known.earlier(), "submission"),
                "matches", known.closest().stream()
                        .map(match -> "%d %%: %s and %s".formatted(
                                match.percent(), namesOf(List.of(match.student())),
                                isAnonymous && !match.isSolution()
                                        ? "an earlier submission"
                                        : PrintableText.line(match.source(), MOST_CHARS)))
                        .toList());
    }

    /** The students who have not written some code yet, grouped by the tests that need it. */
    private List<Map<String, String>> unwritten() {
        Map<String, List<Attempt>> groups = counted.values().stream().collect(Collectors.groupingBy(
                attempt -> attempt.score().tests().stream()
                        .filter(test -> test.max() > 0 && test.isNotStarted())
                        .map(StoredScore.Test::id)
                        .collect(Collectors.joining(", ")),
                TreeMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .filter(group -> !group.getKey().isEmpty())
                .map(group -> Map.of("tests", group.getKey(), "students", named(group.getValue())))
                .toList();
    }

    /** Submissions that fail the same tests by the same rules, the largest groups first. */
    private List<Map<String, Object>> clusters() {
        Map<Set<String>, List<Attempt>> groups = new HashMap<>();
        for (Attempt attempt : counted.values()) {
            Set<String> shape = bugs(attempt)
                    .map(test -> test.id() + test.rule().map(rule -> " (" + rule + ")").orElse(""))
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!shape.isEmpty()) {
                groups.computeIfAbsent(shape, unused -> new ArrayList<>()).add(attempt);
            }
        }
        return groups.entrySet().stream()
                .sorted(Comparator.<Map.Entry<Set<String>, List<Attempt>>>comparingInt(
                                group -> -group.getValue().size())
                        .thenComparing(group -> group.getKey().toString()))
                .map(group -> Map.<String, Object>of(
                        "shape", PrintableText.line(String.join(", ", group.getKey()), MOST_CHARS),
                        "count", group.getValue().size(),
                        "students", named(group.getValue()),
                        "message",
                                bugs(group.getValue().getFirst())
                                        .flatMap(test -> test.message().map(Finished::withoutCalls).stream())
                                        .findFirst()
                                        .map(message -> PrintableText.line(Wording.firstLine(message), MOST_CHARS))
                                        .orElse("")))
                .toList();
    }

    private String named(Collection<Attempt> attempts) {
        return namesOf(attempts.stream().map(attempt -> attempt.student().id()).toList());
    }

    private String namesOf(List<String> studentIds) {
        return studentIds.stream().map(id -> names.getOrDefault(id, "?")).collect(Collectors.joining(", "));
    }

    private List<Map<String, Object>> dearest() {
        return counted.values().stream()
                .filter(attempt -> attempt.score().isMetered() && attempt.grade().cost().fuel() > 0)
                .sorted(Comparator.comparingLong((Attempt attempt) -> -attempt.grade().cost().fuel())
                        .thenComparing(attempt -> attempt.student().id()))
                .limit(MAX_COSTLIEST)
                .map(attempt -> Map.<String, Object>of(
                        "student", names.getOrDefault(attempt.student().id(), "?"),
                        "steps", String.format(Locale.ROOT, "%,d", attempt.grade().cost().fuel() / 1_000_000),
                        "seconds", String.format(Locale.ROOT, "%.1f", attempt.grade().cost().millis() / 1_000.0)))
                .toList();
    }

    private List<Map<String, Object>> ungradable() {
        return counted.values().stream()
                .filter(attempt -> !attempt.score().isGraded())
                .map(attempt -> Map.<String, Object>of(
                        "student", names.getOrDefault(attempt.student().id(), "?"),
                        // Files and folders are often called like those who made them.
                        "why", isAnonymous ? "reason omitted, because file names could identify the student"
                                : PrintableText.line(
                                        attempt.score().problem().orElse("").strip().replaceAll("\\R\\s*", "; "),
                                        MOST_CHARS)))
                .toList();
    }
}
