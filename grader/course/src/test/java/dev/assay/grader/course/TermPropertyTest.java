package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.write.MarkTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates terms with namesakes, renamed ids, groups and resubmissions on four kinds of platform. Every submission has
 * its own score, so a grade under the wrong person cannot go unnoticed.
 */
@DisplayName("In a generated term")
@Tag("slow")
class TermPropertyTest {
    private static final int TERMS = Integer.getInteger("assay.terms", 12);
    private static final int ORDERS = 3;
    private static final int STUDENTS = 8;
    private static final List<String> NAMES = List.of("Kim Lee", "Anna Berg", "Zoë Müller", "Bo Lind", "Omar Haddad");

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String WORKSHEET = "Identifier,Full name,Email address,Status,%sGrade,Maximum grade,"
            + "Grade can be changed,Last modified (submission),Last modified (grade)\n";

    @TempDir
    private Path folder;

    private record Member(String id, String name, String email, int canvas) {}

    private interface Command {
        void run(FakeCourse course) throws Exception;
    }

    private Random random;
    private FakeCourse files;
    private final List<Member> members = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final List<Integer> unusedScores = new ArrayList<>();

    /** The best score by lab and address. */
    private final Map<String, Integer> expected = new TreeMap<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TERMS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @DisplayName("every grade is under the right person, in whatever order and however often the commands run")
    void rightPerson(int seed) throws Exception {
        random = new Random(seed);
        try (FakeCourse writer = new FakeCourse(folder)) {
            files = writer;
            generate();
        }
        Set<String> exports = new HashSet<>();
        for (int order = 0; order < ORDERS; order++) {
            List<Command> shuffled = new ArrayList<>(commands);
            commands.stream().filter(command -> random.nextInt(3) == 0).forEach(shuffled::add);
            Collections.shuffle(shuffled, random);
            try (FakeCourse course =
                    new FakeCourse(folder, folder.resolve(order + ".db").toString())) {
                for (Command command : shuffled) {
                    command.run(course);
                    // Before the class list arrives, Canvas has only a name to go by, and such a match is reported.
                    boolean hasList = course.book.ledger().people().stream().anyMatch(Person::isListed);
                    grades(course)
                            .forEach((key, score) -> assertTrue(
                                    (!hasList && key.startsWith("canvas")) || score <= expected.getOrDefault(key, -1),
                                    key + " has " + score));
                }
                assertEquals(expected, grades(course));
                assertEquals(STUDENTS, course.book.ledger().students().size());
                exports.add(MarkTable.CSV.of(
                        course.term().marks(), new MarkTable.Terms(Instant.EPOCH, BigDecimal.ONE, Set.of())));
            }
        }
        assertEquals(1, exports.size(), exports.toString());
    }

    private static Map<String, Integer> grades(FakeCourse course) {
        Map<String, Integer> grades = new TreeMap<>();
        for (Mark mark : course.term().marks()) {
            mark.points()
                    .ifPresent(points -> grades.put(
                            mark.labId() + " " + mark.student().email().toLowerCase(Locale.ROOT), points / 100));
        }
        return grades;
    }

    private void generate() throws Exception {
        IntStream.rangeClosed(1, 100).forEach(unusedScores::add);
        Collections.shuffle(unusedScores, random);
        List<Integer> canvas = numbers();
        StringBuilder list = new StringBuilder("student,name,email,canvas\n");
        for (int i = 1; i <= STUDENTS; i++) {
            // University ids, Canvas numbers and Moodle numbers all come from the same few numbers.
            Member member = new Member(
                    "00" + i, NAMES.get(random.nextInt(NAMES.size())), "s" + i + "@example.org", canvas.get(i - 1));
            members.add(member);
            list.append("%s,%s,%s,%d\n".formatted(member.id(), member.name(), member.email(), member.canvas()));
        }
        commands.add(course -> course.importList("list.csv", list.toString()));
        List<Integer> single = numbers();
        List<Integer> inGroups = numbers();
        for (int round = 1; round <= 2; round++) {
            roster(round);
            canvas(round);
            moodle(round, single, false);
            moodle(round, inGroups, true);
        }
    }

    private List<Integer> numbers() {
        List<Integer> numbers =
                new ArrayList<>(IntStream.rangeClosed(1, STUDENTS).boxed().toList());
        Collections.shuffle(numbers, random);
        return numbers;
    }

    /** The first member always submits, so that no download is empty. */
    private boolean submits(Member member) {
        return member.equals(members.getFirst()) || random.nextInt(3) > 0;
    }

    private void submit(String lab, String path, List<Member> authors) throws IOException {
        int score = unusedScores.removeLast();
        files.project(path, score);
        authors.forEach(author -> expected.merge(lab + " " + author.email(), score, Math::max));
    }

    private void roster(int round) throws IOException {
        StringBuilder roster = new StringBuilder("student,name,email,path\n");
        for (Member member : members) {
            if (submits(member)) {
                String path = "roster" + round + "/" + member.id();
                submit("roster", path, List.of(member));
                String id = List.of(member.id(), member.id().substring(2), "renamed" + member.id())
                        .get(random.nextInt(3));
                String email =
                        random.nextBoolean() ? member.email() : member.email().toUpperCase(Locale.ROOT);
                // The class list's own spelling is the one that an export shows.
                roster.append("%s,%s,%s,%s\n"
                        .formatted(id, member.name(), id.equals(member.id()) ? member.email() : email, path));
            }
        }
        files.write("roster" + round + ".csv", roster.toString());
        commands.add(course -> course.grade("roster", "roster" + round + ".csv", Optional.empty()));
    }

    private void canvas(int round) throws IOException {
        for (Member member : members) {
            if (submits(member)) {
                String name = Names.letters(
                        String.join("", List.of(member.name().split(" ")).reversed()));
                submit(
                        "canvas",
                        "canvas%d/%s_%d_%d_kv".formatted(round, name, member.canvas(), round * 100),
                        List.of(member));
            }
        }
        commands.add(course -> course.grade("canvas", "canvas" + round, Optional.empty()));
    }

    private void moodle(int round, List<Integer> numbers, boolean hasGroups) throws IOException {
        String lab = hasGroups ? "groups" : "moodle";
        StringBuilder worksheet = new StringBuilder(WORKSHEET.formatted(hasGroups ? "Group," : ""));
        int size = hasGroups ? 2 : 1;
        for (int first = 0; first < STUDENTS; first += size) {
            List<Member> authors = members.subList(first, first + size);
            String group = "Team " + (first / size + 1);
            boolean hasSubmitted = submits(authors.getFirst());
            if (hasSubmitted) {
                String entry = hasGroups
                        ? group + "_" + (first / size + 1)
                        : authors.getFirst().name() + "_" + numbers.get(first);
                submit(lab, lab + round + "/" + entry + "_assignsubmission_file", authors);
            }
            for (Member author : authors) {
                worksheet.append("Participant %d,%s,%s,%s,%s,100.00,Yes,%s,-\n"
                        .formatted(
                                numbers.get(members.indexOf(author)),
                                author.name(),
                                author.email(),
                                hasSubmitted ? "Submitted for grading" : "No submission",
                                hasGroups ? group + "," : "",
                                hasSubmitted ? "\"Monday, %d October 2026, 6:59 PM\"".formatted(round) : "-"));
            }
        }
        files.write(lab + round + ".csv", worksheet.toString());
        commands.add(course -> course.grade(lab, lab + round, Optional.of(lab + round + ".csv")));
    }
}
