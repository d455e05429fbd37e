package dev.assay.grader.importer.files;

import dev.assay.grader.compile.ParsedSource;
import dev.assay.grader.io.JavaLexer;
import dev.assay.grader.io.JavaLexer.Token;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;

/**
 * A source without its commented-out code. Javadoc stays, and so does the prose before and after such code.
 *
 * @param removed the first line of each removed piece, without its indentation and comment marks
 */
public record CommentedCode(String rest, List<String> removed) {
    private static final Pattern MARKS = Pattern.compile("^\\s*((//+\\s*)+|/|\\*+)?");
    private static final Pattern CODE_END = Pattern.compile(".*[;{}]");
    private static final Pattern CODE_SIGN = Pattern.compile(
            "[{}\\s;]*[{}];?|.*(\\w\\(|(?<![=!<>])=(?!=)|\\[|\\+\\+|--|&&|\\|\\||[<>]{2}=).*|[\\w<>,.]+ \\w+;|[-+%.&|?:].*;|[\\w.]+\\)+;");

    /** A line such as "Hint: call sort(a);" is code only if it goes on like "was: return a;" or "old: a = b;". */
    private static final Pattern REMARK = Pattern.compile("(?:(?!default|case )[\\p{L} ]*\\p{L}:|TODO\\b)\\s*(.*;)");

    /** The start of a body, or a whole one, makes a line code whatever precedes it. */
    private static final Pattern BODY = Pattern.compile(".*\\)\\s*(throws [\\w., ]+)?\\{(.*;\\s*}.*)?");

    private static final Pattern METHOD_BODY = Pattern.compile("\\)\\s*(throws [\\w., ]+\\s*)?\\{");

    /** A comment, or a line without code and without the tags of Javadoc. */
    private static final Pattern CLOSING_REMARK = Pattern.compile("\\s*//.*|[^{};<@]*");

    private static final Pattern ANNOTATION = Pattern.compile("@\\p{Lu}\\w*(\\([^)]*\\))?\\s*");
    private static final Pattern STATEMENT = Pattern.compile("return\\b.*|.*(?<![=!<>])=(?!=).*");
    private static final int MAX_PARSED_ENDINGS = 3;

    /** Unlike a banner of slashes, or a class whose own comments were commented out with it. */
    private static final Pattern MARKDOWN_LINE = Pattern.compile("\\s*///(\\s(?!\\s*(/\\*\\*|///)).*)?");

    /** Removes the code from the comments of a Java source. */
    public static CommentedCode in(String source) {
        StringBuilder rest = new StringBuilder();
        List<String> removed = new ArrayList<>();
        List<Token> tokens = JavaLexer.tokens(source).toList();
        int at = 0;
        while (at < tokens.size()) {
            Token first = tokens.get(at++);
            while (at + 1 < tokens.size()
                    && continuesComment(tokens.get(at - 1), tokens.get(at + 1))
                    && !tokens.get(at).isCode()) {
                at += 2;
            }
            int end = tokens.get(at - 1).end();
            String text = source.substring(first.start(), end);
            String kept = first.kind() == JavaLexer.Kind.COMMENT ? withoutCode(text, removed) : text;
            if (kept.isEmpty() && source.startsWith("\n", end)) {
                rest.setLength(rest.toString().stripTrailing().length());
            }
            rest.append(kept.isEmpty() && !source.startsWith("\n", end) ? " " : kept);
        }
        return new CommentedCode(rest.toString(), removed);
    }

    /** The lines, from 1, at which the removed pieces start in the source that the cleaned text was derived from. */
    public List<Integer> linesIn(String original) {
        List<Integer> lines = new ArrayList<>();
        for (Token token : JavaLexer.tokens(original)
                .filter(one -> one.kind() == JavaLexer.Kind.COMMENT && !isDocumentation(one.text()))
                .toList()) {
            int at = lines.size() < removed.size() ? token.text().indexOf(removed.get(lines.size())) : -1;
            if (at >= 0) {
                lines.add(token.line()
                        + (int) token.text()
                                .chars()
                                .limit(at)
                                .filter(c -> c == '\n')
                                .count());
            }
        }
        return lines;
    }

    private static boolean continuesComment(Token last, Token next) {
        return last.text().startsWith("//") && next.text().startsWith("//") && next.line() == last.line() + 1;
    }

    private static String withoutCode(String comment, List<String> removed) {
        boolean isBlock = comment.startsWith("/*");
        String inside = isBlock ? comment.replaceAll("^/\\*|\\*/$", "") : comment;
        List<String> lines = new ArrayList<>(List.of(inside.split("\n", -1)));
        List<String> bodies = lines.stream()
                .map(line -> MARKS.matcher(line).replaceFirst("").strip())
                .toList();
        int[] code = IntStream.range(0, lines.size())
                .filter(line -> isCode(bodies.get(line)))
                .toArray();
        if (code.length == 0 || isDocumentation(comment)) {
            return comment;
        }
        removed.add(bodies.get(code[0]));
        boolean hasJavadoc = comment.contains("/**");
        BitSet dropped =
                withTheirContext(code, bodies, body -> isProse(body) && !(hasJavadoc && body.matches("/?\\*.*")));
        for (int line = lines.size() - 1; line >= 0; line--) {
            if (dropped.get(line)) {
                lines.remove(line);
            }
        }
        String prose = String.join("\n", lines);
        if (prose.chars().noneMatch(Character::isLetter)) {
            return "";
        }
        return isBlock ? "/* " + prose.stripLeading() + " */" : prose.stripLeading();
    }

    /** The lines of code, the unfinished lines and the Javadoc that lead to them, and everything that their braces enclose. */
    private static BitSet withTheirContext(int[] code, List<String> bodies, Predicate<String> stays) {
        BitSet lines = new BitSet();
        long openBraces = 0;
        for (int line : code) {
            int from = line;
            while (from > 0 && !lines.get(from - 1) && (openBraces > 0 || !stays.test(bodies.get(from - 1)))) {
                from--;
            }
            lines.set(from, line + 1);
            openBraces += bodies.get(line)
                    .chars()
                    .map(c -> c == '{' ? 1 : c == '}' ? -1 : 0)
                    .sum();
        }
        return lines;
    }

    /** A method that was disabled with the marks of Javadoc is no documentation. */
    private static boolean isDocumentation(String comment) {
        if (!comment.startsWith("/**")) {
            boolean hasIndentedExample = comment.contains("///     ")
                    && isProse(MARKS.matcher(comment.lines().findFirst().orElseThrow())
                            .replaceFirst(""));
            boolean isMarkdown = comment.lines().allMatch(MARKDOWN_LINE.asMatchPredicate())
                    && (comment.contains("```") || comment.contains("{@") || hasIndentedExample);
            boolean isJml = comment.startsWith("/*@ ")
                    || comment.lines().allMatch(line -> line.strip().startsWith("//@ "));
            return isMarkdown || isJml;
        }
        List<String> lines = comment.replaceAll("^/\\*+|\\*+/$|(?m)^\\h*\\*+(?!\\**/)", "")
                .strip()
                .lines()
                .toList();
        boolean hasMethod = METHOD_BODY.matcher(String.join("\n", lines)).find();
        return !comment.contains("{") || !endsWithMembers(hasMethod ? withoutClosingRemarks(lines) : lines);
    }

    private static List<String> withoutClosingRemarks(List<String> lines) {
        int end = lines.size();
        while (end > 1 && CLOSING_REMARK.matcher(lines.get(end - 1)).matches()) {
            end--;
        }
        List<String> rest = new ArrayList<>(lines.subList(0, end - 1));
        rest.add(lines.get(end - 1).replaceFirst("([};])\\s*//.*", "$1"));
        return rest;
    }

    /** Whether the lines are whole members of a class, perhaps after prose. An example's closing tag or brace rules that out. */
    private static boolean endsWithMembers(List<String> lines) {
        return lines.getLast().matches(".*[};]\\s*")
                && IntStream.range(0, lines.size())
                        .filter(line -> line == 0 || (lines.get(line).contains("{") && isCode(lines.get(line))))
                        .limit(MAX_PARSED_ENDINGS)
                        .mapToObj(line -> String.join("\n", lines.subList(line, lines.size())))
                        .anyMatch(members ->
                                ParsedSource.of("class C {" + members + "\n}").isPresent());
    }

    private static boolean isCode(String line) {
        String code = JavaLexer.replace(line, _ -> "", _ -> "0").strip();
        code = ANNOTATION.matcher(code).replaceAll("");
        if (BODY.matcher(code).matches()) {
            return true;
        }
        Matcher remark = REMARK.matcher(code);
        if (remark.matches()) {
            return STATEMENT.matcher(remark.group(1)).matches() && isCode(remark.group(1));
        }
        boolean startsWithKeyword = SourceVersion.isKeyword(code.replaceFirst("^[}\\s]*(\\w*).*", "$1"));
        boolean endsWithSet = code.endsWith("}") && code.contains("{") && !code.contains(";") && !code.contains(")");
        return CODE_END.matcher(code).matches()
                && !endsWithSet
                && !hasWordsInARow(code)
                && (startsWithKeyword || CODE_SIGN.matcher(code).matches());
    }

    private static boolean isProse(String line) {
        String code = JavaLexer.replace(line, _ -> "", _ -> "0").strip();
        return hasWordsInARow(code) || code.matches("[\\p{L} ']+[.:!?]|\\p{Lu}[\\p{L} ']*");
    }

    /** Code has at most two names in a row, a type and a variable. */
    private static boolean hasWordsInARow(String line) {
        int names = 0;
        for (Token token : JavaLexer.tokens(line).filter(Token::isCode).toList()) {
            if (token.kind() != JavaLexer.Kind.WORD
                    || token.text().matches("extends|implements|throws|instanceof|record|permits|when")) {
                names = 0;
            } else if (!SourceVersion.isKeyword(token.text()) && ++names > 2) {
                return true;
            }
        }
        return false;
    }
}
