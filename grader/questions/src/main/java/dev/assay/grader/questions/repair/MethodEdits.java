package dev.assay.grader.questions.repair;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import dev.assay.grader.input.io.JavaLexer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The separate edits that a student has made in one method. The method is compared in pieces that end at a semicolon or
 * a brace, so its layout does not matter. Each inserted statement is an edit of its own, and a block stays whole.
 *
 * @param issued the pieces of the method in the exam paper
 * @param all in the order of the text
 */
record MethodEdits(List<String> issued, List<Edit> all) {
    private static final Set<String> ENDS = Set.of(";", "{", "}");

    /**
     * Replaces the issued pieces from {@code from} to before {@code to}.
     *
     * @param number tells equal insertions at one place apart
     */
    record Edit(int number, int from, int to, String text) {}

    /** What is compared of a piece. Without the depth, an inserted block's closing brace would match any other. */
    private record Code(List<String> tokens, int depth) {}

    static MethodEdits between(String issued, String returned) {
        List<String> before = pieces(issued);
        List<String> after = pieces(returned);
        List<Edit> edits = new ArrayList<>();
        for (AbstractDelta<Code> delta :
                DiffUtils.diff(code(before), code(after)).getDeltas()) {
            int from = delta.getSource().getPosition();
            int to = from + delta.getSource().size();
            int first = delta.getTarget().getPosition();
            List<String> inserted =
                    statements(after.subList(first, first + delta.getTarget().size()));
            if (inserted.size() == 1) {
                edits.add(new Edit(edits.size(), from, to, inserted.getFirst()));
            } else {
                if (from < to) {
                    edits.add(new Edit(edits.size(), from, to, ""));
                }
                inserted.forEach(statement -> edits.add(new Edit(edits.size(), to, to, statement)));
            }
        }
        return new MethodEdits(before, List.copyOf(edits));
    }

    /** The issued method with only these edits. */
    String keeping(Collection<Edit> kept) {
        StringBuilder text = new StringBuilder();
        int next = 0;
        for (Edit edit : all) {
            if (kept.contains(edit)) {
                text.append(String.join("", issued.subList(next, edit.from))).append(edit.text);
                next = edit.to;
            }
        }
        return text + String.join("", issued.subList(next, issued.size()));
    }

    /** A member's text ends with one of the {@link #ENDS}, so nothing is left over. */
    private static List<String> pieces(String member) {
        List<String> pieces = new ArrayList<>();
        int start = 0;
        for (JavaLexer.Token token : JavaLexer.tokens(member).toList()) {
            if (ENDS.contains(token.decoded())) {
                pieces.add(member.substring(start, token.end()));
                start = token.end();
            }
        }
        return pieces;
    }

    private static List<Code> code(List<String> pieces) {
        List<Code> code = new ArrayList<>();
        int depth = 0;
        for (String piece : pieces) {
            code.add(new Code(Words.tokens(piece), depth));
            depth += openedBy(piece);
        }
        return code;
    }

    /** How many more brackets a piece opens than it closes. */
    private static int openedBy(String piece) {
        return JavaLexer.words(piece)
                .mapToInt(word -> switch (word) {
                    case "{", "(" -> 1;
                    case "}", ")" -> -1;
                    default -> 0;
                })
                .sum();
    }

    /** Joins pieces until their brackets are closed. They all stay together if they close an outer one. */
    private static List<String> statements(List<String> pieces) {
        List<String> statements = new ArrayList<>();
        StringBuilder open = new StringBuilder();
        int depth = 0;
        for (String piece : pieces) {
            depth += openedBy(piece);
            if (depth < 0) {
                return List.of(String.join("", pieces));
            }
            open.append(piece);
            if (depth == 0) {
                statements.add(open.toString());
                open.setLength(0);
            }
        }
        if (!open.isEmpty()) {
            statements.add(open.toString());
        }
        return List.copyOf(statements);
    }
}
