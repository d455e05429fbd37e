package dev.assay.grader.questions.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.questions.repair.RepairResult.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Which tasks count, in a pretended lab. A task is repaired if the program has its removed call and nothing that calls
 * {@code harm}, and a program compiles if it declares {@code helper} when it calls it.
 */
class SeparateMarksTest {
    private static final List<String> CALLS = List.of("one();", "two();", "three();");
    private static final String APART = desk("one();", "two();", "three();");

    @Test
    void aWrongTryInAnotherMethodCostsOnlyItsOwnTask() {
        assertEquals("+ + -", marks(APART, desk("one();", "two();", "harm();")));
        assertEquals("+ - -", marks(APART, desk("one();", "harm();", "harm(); harm();")));
    }

    @Test
    void aRepairMayNeedNewMembersAndLieAnywhere() {
        String returned =
                desk("helper();", "harm();", "").replace("class Desk {", "class Desk { void helper() { three(); }");

        assertEquals("- - +", marks(APART, returned));
    }

    @Test
    void aWrongTryMayBeANewMember() {
        assertEquals("+ + +", marks(APART, APART.replace("class Desk {", "class Desk { { harm(); }")));
    }

    @Test
    void aRepairAndAWrongTryInOneMethodAreLeftToStaff() {
        assertEquals(
                "task 1 is repaired only if some of the edits in Desk.a are undone",
                marks(APART, desk("one(); if (late) { harm(); }", "two();", "")));
    }

    @Test
    void aFailedChangeOfAMethodWithTwoGapsIsLeftToStaff() {
        String shared = desk("one(); two();", "", "three();");

        assertEquals(
                "Desk.a was changed, and has the gaps of several tasks that still fail",
                marks(shared, desk("harm();", "", "three();")));
        assertEquals("+ - -", marks(shared, desk("one();", "", "")));
        assertEquals("- - +", marks(shared, desk("", "", "three();")));
    }

    @Test
    void changesThatCannotBeSeparatedAreLeftToStaffUnlessTheyRepairTheOtherTasks() {
        String fields = IntStream.range(0, 8).mapToObj("int f%d;"::formatted).collect(Collectors.joining());
        Map<String, String> questions = Map.of(
                "class Desk extends Table {",
                "the declaration of Desk was deleted, renamed or altered",
                "class Desk { " + fields,
                "9 methods and fields were changed");
        questions.forEach((header, question) -> {
            String marks = marks(APART, desk("one();", "", "").replace("class Desk {", header));
            assertTrue(marks.startsWith(question), marks);
            assertEquals("+ + -", marks(APART, desk("one();", "two();", "").replace("class Desk {", header)));
        });
    }

    @Test
    void aRenamedMethodCannotBeUndone() {
        String marks = marks(APART, desk("one();", "two();", "harm();").replace("void c(", "void d("));

        assertTrue(marks.startsWith("the declaration of Desk.c was deleted"), marks);
    }

    @Test
    void everyExactRepairCountsWhateverTheOtherMethodsHaveAndHoweverTheyAreLaidOut() {
        Random random = new Random(1);
        List<String> tries = List.of("", "harm();", "log();", "if (late) { harm(); } else { log(); }");
        for (int round = 0; round < 25; round++) {
            List<String> bodies = new ArrayList<>();
            List<String> expected = new ArrayList<>();
            for (String call : CALLS) {
                boolean isRepaired = random.nextBoolean();
                bodies.add(isRepaired ? call : tries.get(random.nextInt(tries.size())));
                expected.add(isRepaired ? "+" : "-");
            }
            List<String> lines = new ArrayList<>(
                    desk(bodies.get(0), bodies.get(1), bodies.get(2)).lines().toList());
            Collections.shuffle(lines.subList(1, 4), random);
            String returned = String.join("\n", lines).replace("; ", random.nextBoolean() ? "; // a note;\n" : ";");

            assertEquals(String.join(" ", expected), marks(APART, returned), returned);
        }
    }

    private static String desk(String a, String b, String c) {
        return """
                class Desk {
                    void a() { open(); %s close(); }
                    void b() { open(); %s close(); }
                    void c() { open(); %s close(); }
                }
                """.formatted(a, b, c);
    }

    /** The question for staff, or else a plus or minus for each task. */
    private static String marks(String original, String returned) {
        List<Task> tasks = CALLS.stream()
                .map(call -> new Task("", call, new Removal("Desk.java", original.indexOf(call), call, "")))
                .toList();
        SeparateMarks marks = new SeparateMarks(
                new Paper.Code(List.of(SourceFile.of("Desk.java", original)), tasks),
                List.of(SourceFile.of("Desk.java", returned)),
                SeparateMarksTest::run);
        return marks.question()
                .orElseGet(() -> marks.statuses().stream()
                        .map(status -> status == Status.REPAIRED ? "+" : "-")
                        .collect(Collectors.joining(" ")));
    }

    private static Optional<Map<Task, Status>> run(List<SourceFile> program, List<Task> tasks) {
        String text = program.getFirst().text();
        if (ParsedSource.of(text).isEmpty() || (text.contains("helper();") && !text.contains("void helper"))) {
            return Optional.empty();
        }
        boolean isHelperUnused = text.contains("void helper") && !text.contains("helper();");
        String reached = isHelperUnused ? text.replaceFirst("void helper.*", "") : text;
        return Optional.of(tasks.stream()
                .collect(Collectors.toMap(
                        task -> task,
                        task -> reached.contains(task.test()) && !reached.contains("harm")
                                ? Status.REPAIRED
                                : Status.NOT_REPAIRED)));
    }
}
