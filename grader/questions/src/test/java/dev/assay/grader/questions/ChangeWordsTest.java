package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.mutate.Mutant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a change is shown. */
class ChangeWordsTest {
    private static final String SOURCE =
            """
            class Server {
                boolean vote(int from) {
                    if (from < 0) {
                        throw new IllegalArgumentException("see http://example.org/*");
                    }
                    /* Without this it votes twice,
                       after a crash. */
                    save(from); // first
                    if (from == '"') { // "
                        return false;
                    }
                    return true;
                }
            }
            """;

    private final ChangeWords words =
            new ChangeWords(SubmittedSources.of(List.of(SourceFile.of("Server.java", SOURCE)), List.of()));

    private static Mutant change(String before, String after) {
        int start = SOURCE.indexOf(before);
        return new Mutant("Server.java", (int) SOURCE.substring(0, start).lines().count(),
                Mutant.Kind.STATEMENT_LEFT_OUT, start, before, after);
    }

    @Test
    void commentsAreNotShown() {
        assertEquals(
                """
                 2       boolean vote(int from) {
                     ...
                 5           }
                 8 -         save(from);
                 9           if (from == '"') {
                10               return false;""",
                words.excerpt(change("save(from);", "")).text());
    }

    @Test
    void textsThatLookLikeCommentsStay() {
        assertTrue(Comments.removedFrom(SOURCE).contains("(\"see http://example.org/*\");\n        }"));
        String block = "s = \"\"\"\n  a \"quoted\" // b\n  \"\"\";";
        assertEquals(block + " ", Comments.removedFrom(block + " // c"));
        assertEquals("\n", Comments.removedFrom("/*" + "x".repeat(500_000) + "\n*/"));
    }

    @Test
    void aBareReturnComesWithTheLineBeforeIt() {
        assertEquals(
                "  if (from == '\"') {\n- return false;\n+ return true;",
                words.answer(change("false", "true"), false).code());
    }

    @Test
    void ofALongConditionOnlyTheLinesThatChangeAreShown() {
        String condition = "a\n        || b\n        || c";
        String source = "class S {\n    boolean is = " + condition + "\n        || d;\n}\n";
        ChangeWords of = new ChangeWords(SubmittedSources.of(List.of(SourceFile.of("S.java", source)), List.of()));
        Mutant half = new Mutant(
                "S.java", 2, Mutant.Kind.HALF_OF_CONDITION, source.indexOf(condition), condition, "a\n        || b");
        assertEquals(new Question.Answer("Line 4, left out:", "- || c"), of.answer(half, false));
        assertEquals("Line 4 is left out.", of.sentence(half));
    }

    @Test
    void aCheckOfInputIsAGuard() {
        assertTrue(words.isToGuard(change("from < 0", "true")));
        assertFalse(words.isToGuard(change("from == '\"'", "true")));
    }
}
