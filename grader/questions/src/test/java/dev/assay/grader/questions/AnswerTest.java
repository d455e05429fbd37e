package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.questions.Answer.Form;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What students type for a correct answer, and what they type for a wrong one. */
final class AnswerTest {
    private static void check(Answer answer, List<String> correct, List<String> wrong) {
        correct.forEach(typed -> assertTrue(answer.accepts(typed), typed));
        wrong.forEach(typed -> assertFalse(answer.accepts(typed), typed));
        assertFalse(answer.accepts(""));
    }

    @Test
    void aLineMayComeWithItsFileOrItsCodeButNotWithASecondGuess() {
        check(
                new Answer(Form.LINE, List.of("84", "85")),
                List.of("84", " Line 85. ", "L84", "Md5Ring.java:84", "84\u201385", "84.0", "84: x = 0;"),
                List.of("83", "184", "84 or 90", "84, line 90", "84-90", "84 (or 90)", "the last one"));
    }

    @Test
    void linesMustBeInOrder() {
        check(
                new Answer(Form.LINES, List.of("44, 56, 44")),
                List.of("44,56,44", "44 56 44", "44 -> 56 -> 44", "44\\, 56\\, 44", "lines 44, 56 and 44"),
                List.of("44, 56", "44, 44, 56", "445644"));
    }

    @Test
    void methodsMayHaveClassesAndArguments() {
        check(
                new Answer(Form.METHODS, List.of("adopt, remember, armTimer")),
                List.of(
                        "ADOPT remember armtimer",
                        "adopt(term), then Server.remember(1, NONE) and this.armTimer()",
                        "adopt(reply.term()), remember(), armTimer()",
                        "1. adopt 2. remember 3. armTimer",
                        "`adopt` \u2192 `remember` \u2192 `armTimer`"),
                List.of("adopt, armTimer, remember", "adopt, remember", "adopt, remember, armTimer, send"));
    }

    @Test
    void aNumberMayBeGroupedAndHaveANameOrUnit() {
        check(
                new Answer(Form.NUMBER, List.of("59999")),
                List.of("59999", "59,999", "59.999", "59 999", "59_999L", "59999 ms", "dueAt = 59999", "59999,0"),
                List.of("5999", "-59999", "599,99", "60000 - 1", "59999 or 60000"));
        check(new Answer(Form.NUMBER, List.of("-6.5")), List.of("-6,5", "\u22126.50"), List.of("6.5", "-65"));
    }

    @Test
    void constantsAndStringsIgnoreCaseAndQuotes() {
        check(
                new Answer(Form.CONSTANT, List.of("PENDING_HOLD")),
                List.of("pending_hold", "Status.PENDING_HOLD", "pending hold"),
                List.of("PENDING"));
        check(
                new Answer(Form.TEXT, List.of("c-g/u0")),
                List.of("\u201cc-g/u0\u201d", "key = \"C-G/u0\""),
                List.of("c-g/u1", "cart:c-g/u0"));
    }

    @Test
    void aRecordMayBeWrittenAsJavaPrintsOrConstructsIt() {
        check(
                new Answer(Form.PARTS, List.of("Reply[term=7, role=LEADER, granted=false]", "7, LEADER, false")),
                List.of(
                        "Reply[term=7, role=LEADER, granted=false]",
                        "new Reply(7L, Role.LEADER, false)",
                        "7 leader FALSE",
                        "(7; LEADER; false)",
                        "granted: false, term: 7, role: LEADER"),
                List.of(
                        "7, LEADER, true",
                        "7, LEADER",
                        "Request(7, LEADER, false)",
                        "role=7, term=LEADER, granted=false"));
    }
}
