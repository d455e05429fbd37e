package dev.assay.grader.questions.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.intake.SourceFile;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a student's changes are found and undone. */
class ChangesTest {
    /** Each 0 is in a member of its own. */
    private static final String KINDS = """
            package shop;
            public class Shop<T> {
                static int a = 0, b;
                int[] c = {0};
                static { a = 0; }
                { b = 0; }
                Shop() { b = 0; }
                @Deprecated int price(int n) { return 0; }
                int price(long n) { Runnable later = new Runnable() { public void run() { b = 0; } }; return 2; }
                record Line(int count, String item) {
                    Line { count += 0; }
                }
                enum Size {
                    SMALL(2) { int fee() { return 0; } },
                    LARGE(3) { int fee() { return 0; } },
                    HUGE(4);
                    Size(int n) {}
                    int fee() { return 0; }
                }
                interface Taxed { default int tax() { return 0; } }
            }
            """;

    private static final String COMPACT = "int limit = 0;\nvoid main() { limit = 0; }\n";

    @Test
    void everyKindOfMemberIsUndoneOnItsOwn() {
        for (String source : List.of(KINDS, COMPACT)) {
            Changes changes = between(source, source.replace('0', '1'));

            assertTrue(changes.isComplete());
            assertEquals(count('0', source), changes.all().size());
            assertEquals(source, changes.keeping(Set.of()).getFirst().text());
            for (Changes.Change one : changes.all()) {
                assertEquals(
                        1, count('1', changes.keeping(Set.of(one)).getFirst().text()), one.toString());
            }
        }
    }

    @Test
    void commentsLayoutImportsAndNewClassesAreNoChanges() {
        String edited = KINDS.replace("{ ", "{ /* why */\n")
                .replace("package shop;", "package shop; import java.util.*; class Extra { int n; }");
        Changes changes = between(KINDS, edited);

        assertTrue(changes.isComplete());
        assertEquals(List.of(), changes.all());
    }

    @Test
    void aChangeOutsideTheMembersIsNoticed() {
        for (String old : List.of("<T>", ", String item", "4", "Size(int n) {}", "long n")) {
            assertFalse(between(KINDS, KINDS.replace(old, "")).isComplete(), old);
        }
    }

    @Test
    void allEditsOfAMethodGiveTheReturnedOneAndNoneTheIssuedOne() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            String issued = randomMethod(random);
            String returned = randomMethod(random);
            MethodEdits edits = MethodEdits.between(issued, returned);

            assertEquals(issued, edits.keeping(Set.of()));
            assertEquals(Words.tokens(returned), Words.tokens(edits.keeping(edits.all())), issued + "\n" + returned);
        }
    }

    @Test
    void anInsertedBlockIsOneEdit() {
        MethodEdits edits =
                MethodEdits.between("void m() { a(); }", "void m() { a(); for (;;) { b(); c(); } d(\"};\"); }");

        assertEquals(
                List.of(" for (;;) { b(); c(); }", " d(\"};\");"),
                edits.all().stream().map(MethodEdits.Edit::text).toList());
    }

    @Test
    void everyCombinationOfFewChangesIsListedOnce() {
        for (int size = 1; size < 40; size++) {
            List<Set<Integer>> subsets =
                    Subsets.proper(IntStream.range(0, size).boxed().toList());

            assertEquals(
                    (1 << Math.min(size, Subsets.MAX_EXHAUSTIVE)) - 2,
                    Set.copyOf(subsets).size());
            for (Set<Integer> subset : subsets) {
                assertTrue(!subset.isEmpty() && subset.size() < size, subset.toString());
            }
        }
    }

    private static String randomMethod(Random random) {
        List<String> statements = List.of("a();", "b(); // why;\n", "if (c) { a(); }", "for (;;) { if (d) { b(); } }");
        return random.ints(random.nextInt(5), 0, statements.size())
                .mapToObj(statements::get)
                .collect(Collectors.joining(" ", "void m() { ", " }"));
    }

    private static long count(char digit, String text) {
        return text.chars().filter(c -> c == digit).count();
    }

    private static Changes between(String issued, String returned) {
        return Changes.between(
                List.of(SourceFile.of("Shop.java", issued)), List.of(SourceFile.of("Shop.java", returned)));
    }
}
