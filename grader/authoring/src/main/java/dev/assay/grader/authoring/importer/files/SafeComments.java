package dev.assay.grader.authoring.importer.files;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PackageTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.io.JavaLexer.Token;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A source with only those comments that students may get: its header, its TODOs, and the Javadoc of its declarations.
 * Any other comment may explain or quote the solution. So may one of these three, if it is disabled code.
 *
 * @param removed the text of each removed comment; that of a block of line comments is its first line
 */
public record SafeComments(String rest, List<String> removed) {
    private static final Pattern TODO = Pattern.compile("(?is)/[/*]+[\\s*]*TODO\\b.*");

    /** A brace, or a call, assignment or return with a semicolon after it. This errs on the side of code. */
    private static final Pattern CODE = Pattern.compile(
            "(?s)\\{(?!@)|(\\w\\((?![cC]\\))|[\\w\\]]\\s*[-+*/%]?=\\s*[-\\w(\"']|\\w\\+\\+|\\breturn\\b).*;");

    private static final Pattern LINE = Pattern.compile(".+");

    private static final Pattern METHOD_BODY = Pattern.compile("\\)\\s*(throws [\\w., ]+\\s*)?\\{");

    /** A comment, or a line without code and without the tags of Javadoc. */
    private static final Pattern CLOSING_REMARK = Pattern.compile("\\s*//.*|[^{};<@]*");

    private static final Pattern MEMBER_START = Pattern.compile(".*(\\)|\\b(class|interface|enum) \\w).*");
    private static final int MAX_PARSED_ENDINGS = 3;

    /** Unlike a banner of slashes, or a class whose own comments were commented out with it. */
    private static final Pattern MARKDOWN_LINE = Pattern.compile("\\s*///(?!/)(?!\\s*(/\\*\\*|//)).*");

    /** A fenced example, or an indented one after an empty line. */
    private static final Pattern MARKDOWN_EXAMPLE = Pattern.compile("(?s:```.*?```)|///\\h*(\\R\\h*/// {5}.*)+");

    /** A block comment, or consecutive line comments of one kind. The range of a block TODO may be only its code. */
    private record Comment(int start, int end, String text) {}

    /** Removes the other comments from a Java source. One with syntax errors has no declarations. */
    public static SafeComments in(String source) {
        Set<Integer> declarations = declarations(source);
        List<Comment> unsafe = new ArrayList<>();
        List<Token> gap = new ArrayList<>();
        boolean isAtTop = true;
        for (Token token : JavaLexer.tokens(source + "\n;").toList()) {
            if (token.kind() == JavaLexer.Kind.COMMENT) {
                gap.add(token);
            } else if (token.isCode()) {
                List<Comment> comments = joined(gap, source);
                // Without a package or an import, all but the first comment are about the class.
                int headers = token.text().matches("package|import") ? comments.size() : 1;
                unsafe.addAll(unsafe(comments, isAtTop ? headers : 0, declarations.contains(token.start())));
                gap.clear();
                isAtTop = false;
            }
        }
        return new SafeComments(
                without(unsafe, source),
                unsafe.stream().map(one -> firstToken(one.text())).toList());
    }

    /** The lines, from 1, at which the removed comments start in the source that the cleaned text was derived from. */
    public List<Integer> linesIn(String original) {
        List<Integer> lines = new ArrayList<>();
        for (Token token : JavaLexer.tokens(original).toList()) {
            if (lines.size() < removed.size() && token.text().equals(removed.get(lines.size()))) {
                lines.add(token.line());
            }
        }
        return lines;
    }

    /** Judges the comments between two tokens, of which the first {@code headers} are the file's header. */
    private static List<Comment> unsafe(List<Comment> comments, int headers, boolean precedesDeclaration) {
        List<Comment> unsafe = new ArrayList<>();
        boolean awaitsJavadoc = precedesDeclaration;
        for (int i = comments.size() - 1; i >= 0; i--) {
            String text = comments.get(i).text();
            boolean hasCode = hasCode(text);
            boolean isJavadoc = text.startsWith("/**") || text.lines().allMatch(MARKDOWN_LINE.asMatchPredicate());
            boolean documents = awaitsJavadoc && isJavadoc;
            boolean isSafe = documents
                    ? isDocumentation(text)
                    : !hasCode && (i < headers || TODO.matcher(text).matches());
            Optional<Comment> codeOfTodo = documents ? Optional.empty() : codeOfBlockTodo(comments.get(i));
            if (codeOfTodo.isPresent()) {
                unsafe.addFirst(codeOfTodo.get());
            } else if (!isSafe) {
                unsafe.addFirst(comments.get(i));
            }
            // Javadoc above disabled code describes that code.
            awaitsJavadoc &= !isJavadoc && !hasCode;
        }
        return unsafe;
    }

    /** The lines of a TODO are judged one by one, so that "return" and a semicolon in its prose are no statement. */
    private static boolean hasCode(String comment) {
        return isLineTodo(comment)
                ? comment.lines().anyMatch(CODE.asPredicate())
                : CODE.matcher(comment).find();
    }

    private static boolean isLineTodo(String comment) {
        return comment.startsWith("//")
                && !comment.startsWith("///")
                && TODO.matcher(comment).matches();
    }

    /** The inside of a TODO in a block comment from its first line with code on; empty unless prose comes first. */
    private static Optional<Comment> codeOfBlockTodo(Comment comment) {
        String text = comment.text();
        if (!text.startsWith("/*")
                || !text.endsWith("*/")
                || !TODO.matcher(text).matches()) {
            return Optional.empty();
        }
        boolean hasProse = false;
        for (MatchResult line : LINE.matcher(text).results().toList()) {
            boolean isCode = CODE.matcher(line.group()).find() || TodoLines.hasCode(line.group());
            if (isCode && !hasProse && hasCode(text)) {
                return Optional.empty(); // A statement may start on the first line, so the whole comment is removed.
            }
            if (isCode && hasProse) {
                int endOfProse = text.substring(0, line.start()).stripTrailing().length();
                return Optional.of(new Comment(comment.start() + endOfProse, comment.end() - "*/".length(), text));
            }
            hasProse |= line.group().chars().anyMatch(Character::isLetter);
        }
        return Optional.empty();
    }

    /** A TODO in line comments is a comment of its own, which ends with its sentence or before a line with code. */
    private static List<Comment> joined(List<Token> tokens, String source) {
        List<Comment> comments = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            boolean continues = i > 0 && continues(comments.getLast(), tokens.get(i - 1), tokens.get(i));
            int start =
                    continues ? comments.removeLast().start() : tokens.get(i).start();
            int end = Math.min(tokens.get(i).end(), source.length());
            comments.add(new Comment(start, end, source.substring(start, end)));
        }
        return comments;
    }

    private static boolean continues(Comment comment, Token last, Token next) {
        boolean areLines = last.text().startsWith("//") && next.text().startsWith("//");
        boolean isMarkdown = last.text().startsWith("///");
        if (!areLines
                || next.line() != last.line() + 1
                || isMarkdown != next.text().startsWith("///")) {
            return false;
        }
        if (isLineTodo(next.text())) {
            return false;
        }
        return !isLineTodo(comment.text())
                || (TodoLines.continuesSentence(last.text(), next.text())
                        && !CODE.matcher(next.text()).find());
    }

    private static String firstToken(String text) {
        return JavaLexer.tokens(text).findFirst().orElseThrow().text();
    }

    private static String without(List<Comment> comments, String source) {
        StringBuilder rest = new StringBuilder(source);
        for (Comment comment : comments.reversed()) {
            int start = comment.start();
            boolean endsLine = comment.end() == rest.length() || "\r\n".indexOf(rest.charAt(comment.end())) >= 0;
            if (endsLine) {
                start = source.substring(0, start).stripTrailing().length();
            }
            rest.replace(start, comment.end(), endsLine ? "" : " ");
        }
        return comments.isEmpty() ? source : rest.toString().stripLeading();
    }

    /** The offsets at which declarations start. */
    private static Set<Integer> declarations(String source) {
        Set<Integer> starts = new HashSet<>();
        ParsedSource.of(source)
                .ifPresent(parsed -> new TreeScanner<Void, Void>() {
                    @Override
                    public Void scan(Tree tree, Void unused) {
                        if (tree instanceof ClassTree
                                || tree instanceof MethodTree
                                || tree instanceof VariableTree
                                || tree instanceof PackageTree) {
                            starts.add((int) parsed.positions().getStartPosition(parsed.unit(), tree));
                        }
                        return super.scan(tree, null);
                    }
                }.scan(parsed.unit(), null));
        return starts;
    }

    /** Javadoc may have examples, but a method that was disabled with its marks is no documentation. */
    private static boolean isDocumentation(String javadoc) {
        if (javadoc.startsWith("///")) {
            return !CODE.matcher(
                            MARKDOWN_EXAMPLE.matcher(javadoc).replaceAll("").replaceAll("`.*?`|\\{@.*?}", ""))
                    .find();
        }
        List<String> lines = javadoc.replaceAll("^/\\*+|\\*+/$|(?m)^\\h*\\*+(?!\\**/)", "")
                .strip()
                .lines()
                .toList();
        boolean hasMethod = METHOD_BODY.matcher(String.join("\n", lines)).find();
        return !javadoc.contains("{") || !endsWithMembers(hasMethod ? withoutClosingRemarks(lines) : lines);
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
                        .filter(line -> line == 0 || startsMember(lines, line))
                        .limit(MAX_PARSED_ENDINGS)
                        .mapToObj(line -> lines.stream().skip(line).collect(Collectors.joining("\n")))
                        .anyMatch(members ->
                                ParsedSource.of("class C {" + members + "\n}").isPresent());
    }

    /** Whether a line has the header of a method or type, whose brace is on that line or starts the next. */
    private static boolean startsMember(List<String> lines, int line) {
        boolean hasBrace = lines.get(line).matches(".*\\{(?!@).*")
                || (line + 1 < lines.size() && lines.get(line + 1).matches("\\s*\\{(?!@).*"));
        return hasBrace && MEMBER_START.matcher(lines.get(line)).matches();
    }
}
