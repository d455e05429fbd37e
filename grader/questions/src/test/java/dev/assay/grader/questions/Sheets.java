package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import java.util.List;
import java.util.Optional;

/** Sheets of questions for tests of formats. */
public final class Sheets {
    /** Texts that one format or another takes for something else. */
    public static final List<String> HOSTILE = List.of(
            "</script><img src=x onerror=alert(1)>",
            "]]></text><answer fraction=\"100\">",
            "{=yes ~no} ::name:: # 100% \\n \\\\ ####",
            "// a comment\n\n$CATEGORY: elsewhere",
            "``` `` ` [link](http://example.org) *bold* | cell | $$x$$",
            "\u202Ereversed \u0000 \uD800 half",
            "&lt; &#123; &amp;",
            "@everyone #1 ~~gone~~");

    private static final String SOURCE =
            """
            class Server {
                void answer(int from) {
                    // %s
                    boolean granted = term == own && isUpToDate(from);
                    if (granted) {
                        remember(own, from);
                    }
                }
            }
            """;

    private Sheets() {}

    /** A sheet with a text in every place where one of a submission can stand. */
    public static QuestionSheet with(String text) {
        String line = text.replace("\n", " ");
        String source = SOURCE.formatted(line);
        String before = "term == own && isUpToDate(from)";
        Mutant change = new Mutant(
                "raft/Server.java", 4, Mutant.Kind.HALF_OF_CONDITION, source.indexOf(before), before, "term == own");
        Question asked = new Question(
                Kind.WHAT_BREAKS, "Line 4 is changed as shown. " + text,
                Optional.of(CodeExcerpt.of(change, source.lines().toList(), change.in(source).lines().toList())),
                List.of(), List.of(Answer.of("S1 votes twice. " + text), Answer.of("S1 is silent."), Answer.of("wrong " + text)),
                1, new Key("secret because " + text, List.of("secret " + text, "", "secret other"), "secret aloud?",
                        Optional.empty()));
        Question lines = new Question(
                Kind.WHICH_LINE, "Which line is it?", Optional.empty(), List.of("S1 starts. " + text, "S1 stops."),
                List.of(new Answer("Line 6:", "remember(own, from);"), new Answer("Line 7:", line)), 0,
                new Key("secret because", List.of("", "secret other"), "secret aloud?", Optional.empty()));
        return new QuestionSheet("raft-election", "Raft", text, "0123456789abcdef", List.of("A1"), List.of(asked, lines));
    }
}
