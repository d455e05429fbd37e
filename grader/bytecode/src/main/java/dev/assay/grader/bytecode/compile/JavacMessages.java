package dev.assay.grader.bytecode.compile;

import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;

/**
 * What the compiler says, for people who learn Java: in its own words and at its place, without what only follows from
 * an earlier error, and with a second line where it says what it has met but not what has gone wrong.
 */
final class JavacMessages {
    private static final int MOST_MESSAGE_CHARS = 1_000;
    private static final Pattern UNKNOWN = Pattern.compile("symbol: +(?:class|variable) (\\w+)");
    private static final Pattern NO_PACKAGE = Pattern.compile("package (\\S+) does not exist");
    private static final Pattern OPTION_ADVICE = Pattern.compile("\\s*\\(use -[^()]* to enable [^()]*\\)");
    private static final List<String> LIKELY_PACKAGES = List.of(
            "java.util", "java.util.function", "java.util.stream", "java.time", "java.math", "java.io",
            "java.nio.charset", "java.util.concurrent", "java.util.concurrent.atomic", "dev.assay.kit",
            "dev.assay.kit.port");
    /** Errors that come from a brace which is not where it should be, as a rule. */
    private static final Set<String> OF_BRACES = Set.of(
            "compiler.err.premature.eof", "compiler.err.expected4", "compiler.err.illegal.start.of.expr",
            "compiler.err.illegal.start.of.type", "compiler.err.statement.not.expected",
            "compiler.err.implicit.class.should.not.have.package.declaration");
    /** Errors at imports, behind what the compiler took for a field. */
    private static final String TOO_LATE = "compiler.err.class.method.or.field.expected";

    private final CompilerProtocol.Order order;
    private final Map<String, String> texts = new HashMap<>();

    JavacMessages(CompilerProtocol.Order order) {
        this.order = order;
        order.files().forEach(file -> texts.put(file.path(), file.text()));
    }

    static boolean isError(javax.tools.Diagnostic<?> one) {
        return one.getKind() == javax.tools.Diagnostic.Kind.ERROR;
    }

    /**
     * Syntax errors: one a line, and of those that say where the compiler has lost its way only the first in a file.
     */
    List<Diagnostic> ofSyntax(List<javax.tools.Diagnostic<? extends JavaFileObject>> said) {
        List<Diagnostic> errors = new ArrayList<>();
        Set<String> explained = new HashSet<>();
        Set<String> places = new HashSet<>();
        for (var one : said) {
            Diagnostic error = plain(one);
            boolean isFirst = places.add(error.file());
            boolean isOfBraces = OF_BRACES.contains(one.getCode()) || error.message().startsWith("<identifier>");
            boolean isOfStructure = isOfBraces || one.getCode().equals(TOO_LATE);
            if (!isError(one) || !places.add(error.file() + ":" + error.line())
                    || !isFirst && isOfStructure || explained.contains(error.file())) {
                continue;
            }
            String text = texts.getOrDefault(error.file(), "");
            String line = text.lines().skip(Math.max(0, error.line() - 1)).findFirst().orElse("");
            String hint = Misspelt.in(line);
            if (line.strip().startsWith("<<<<<<<")) {
                hint = "this is an unresolved git merge conflict: keep one side and delete the markers";
                explained.add(error.file());
            } else if (one.getCode().equals(TOO_LATE)) {
                hint = aboveImports(text, error.line());
            } else if (hint.isEmpty() && isOfBraces) {
                hint = Braces.flaw(text);
                if (!hint.isEmpty()) {
                    explained.add(error.file());
                }
            }
            errors.add(with(error, hint));
        }
        return errors;
    }

    private static String aboveImports(String text, int line) {
        List<String> above = text.lines().limit(line).toList();
        for (int i = 0; i < above.size(); i++) {
            boolean isComment = above.get(i).matches("\\s*[/*].*");
            String hint = isComment ? "" : Misspelt.in(above.get(i));
            if (!hint.isEmpty()) {
                return "line %d: %s".formatted(i + 1, hint);
            }
        }
        return "the package declaration must come first, then the imports, then the classes";
    }

    /**
     * Everything else, errors and warnings.
     *
     * @param isClass whether there is a class of this fully qualified name, to tell which import is missing
     */
    List<Diagnostic> ofMeaning(
            List<javax.tools.Diagnostic<? extends JavaFileObject>> said, Predicate<String> isClass) {
        boolean isLombokMissing = said.stream()
                .anyMatch(one -> isError(one) && one.getMessage(Locale.ENGLISH).startsWith("package lombok"));
        return said.stream()
                // Notes have no place in the source, and only ask for compiler options, which students cannot set.
                .filter(one -> one.getKind() != javax.tools.Diagnostic.Kind.NOTE)
                // Without Lombok nothing is there that it makes.
                .filter(one -> !isLombokMissing || one.getCode().equals("compiler.err.doesnt.exist"))
                .map(one -> isError(one) ? with(plain(one), hint(plain(one), isClass)) : plain(one))
                .toList();
    }

    private String hint(Diagnostic error, Predicate<String> isClass) {
        Matcher noPackage = NO_PACKAGE.matcher(error.message());
        if (noPackage.find()) {
            // Without an import, the compiler takes the Map of Map.Entry for a package.
            return missingImport(noPackage.group(1), isClass).orElseGet(() -> aboutPackage(noPackage.group(1)));
        }
        Matcher unknown = UNKNOWN.matcher(error.message());
        if (!error.message().startsWith("cannot find symbol") || !unknown.find()) {
            return "";
        }
        return missingImport(unknown.group(1), isClass).orElseGet(() -> Misspelt.in(unknown.group(1)));
    }

    /** Looks in the lab's contract first, because its types may have the same names as the JDK's or the kit's. */
    private Optional<String> missingImport(String name, Predicate<String> isClass) {
        if (!Character.isUpperCase(name.charAt(0))) {
            return Optional.empty();
        }
        String contract = order.solution().substring(0, Math.max(0, order.solution().lastIndexOf('.')));
        return Stream.concat(Stream.of(contract), LIKELY_PACKAGES.stream())
                .filter(one -> !one.isEmpty() && isClass.test(one + "." + name))
                .findFirst()
                .map(one -> "is `import %s.%s;` missing?".formatted(one, name));
    }

    private String aboutPackage(String name) {
        if (name.equals("lombok") || name.startsWith("lombok.")) {
            return "submissions are compiled without Lombok: write the generated code by hand, or use a record";
        }
        if (name.equals(order.studentPackage()) || name.startsWith(order.studentPackage() + ".")) {
            return "submit the sources of that package too";
        }
        if (order.isOfJUnitLab() && !order.classPath().isEmpty()) {
            return "submissions can use only the libraries that the lab supplies; tests belong in src/test/java";
        }
        return "submissions are compiled without third-party libraries; tests belong in src/test/java";
    }

    private static Diagnostic with(Diagnostic error, String hint) {
        return hint.isEmpty() ? error : new Diagnostic(
                error.file(), error.line(), error.column(), error.severity(), error.message() + "\n  " + hint);
    }

    private Diagnostic plain(javax.tools.Diagnostic<? extends JavaFileObject> one) {
        String message = OPTION_ADVICE.matcher(one.getMessage(Locale.ENGLISH)).replaceAll("");
        for (String jar : order.classPath()) {
            // Where the grader lies on this machine is nobody's business, and would differ on the next machine.
            message = message.replace(jar, jar.substring(jar.replace('\\', '/').lastIndexOf('/') + 1));
        }
        // On the command line the compiler writes String; to programs it says java.lang.String.
        message = message.replaceAll(
                "(?<![\\w.])(java\\.lang|java\\.util|java\\.util\\.function|%s)\\.(?=\\p{Lu})"
                        .formatted(order.studentPackage().isEmpty() ? "java\\.lang" : order.studentPackage().replace(".", "\\.")),
                "");
        boolean isSource = one.getSource() instanceof MemoryFiles.Source;
        return new Diagnostic(
                isSource ? one.getSource().getName() : "",
                isSource ? (int) Math.max(0, one.getLineNumber()) : 0,
                isSource ? (int) Math.max(0, one.getColumnNumber()) : 0,
                isError(one) ? Diagnostic.Severity.ERROR : Diagnostic.Severity.WARNING,
                PrintableText.lines(message, MOST_MESSAGE_CHARS));
    }
}
