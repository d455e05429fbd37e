package dev.assay.grader.importer.review;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.importer.files.Notes;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.io.JavaLexer;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.JUnitSources.Source;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Looks for the solution's code in what students would get, even if it is commented out or its variables are renamed. */
final class SolutionLeaks {
    private static final int WINDOW_TOKENS = 20;
    private static final Pattern TOKEN = Pattern.compile("[\\w$]+|[^\\s\\w/*]");
    private static final Pattern MARKED = Pattern.compile("(?s)// BEGIN SOLUTION.*?// END SOLUTION");
    private static final Set<String> LOGIC = Set.of("return", "if", "while", "switch", "%");

    /** A passage counts if it has this many windows of one method, or a third of them. Shorter ones are common idioms. */
    private static final int MIN_WINDOWS = 25;

    private static final Pattern TYPE = Pattern.compile("\\b(class|interface|enum|record)\\s+\\w");
    private static final Pattern BOILERPLATE = Pattern.compile("[^{]*\\b(boolean\\s+equals|int\\s+hashCode)\\s*\\(");

    /** A method of the solution, with the windows that its own file in the skeleton lacks. */
    private record Secret(String place, Set<String> windows) {}

    /** The offsets of a window in its text. */
    private record Span(int start, int end) {}

    private SolutionLeaks() {}

    /** For each file that has such code, its origin and the longest shared passage. The texts are further files, such as the handout, by place. */
    static List<String> in(JUnitSources lab, Map<String, String> texts) {
        List<Source> skeleton = lab.starter().isEmpty()
                ? lab.reference().stream()
                        .map(one -> new Source(
                                one.path(),
                                one.place(),
                                MARKED.matcher(one.text()).replaceAll("")))
                        .toList()
                : lab.starter();
        List<Secret> secrets = new ArrayList<>();
        for (Source solution : lab.reference()) {
            Set<String> given = new HashSet<>();
            skeleton.stream()
                    .filter(start -> start.path().equals(solution.path()))
                    .forEach(start -> given.addAll(windows(code(start)).keySet()));
            for (String method : methods(code(solution))) {
                Set<String> own = windows(method).keySet();
                own.removeAll(given);
                if (!own.isEmpty() && !BOILERPLATE.matcher(method).lookingAt()) {
                    secrets.add(new Secret(solution.place(), own));
                }
            }
        }
        Map<String, String> published = new TreeMap<>(texts);
        skeleton.forEach(source -> published.put("the skeleton's " + source.path(), source.text()));
        lab.publicTests().sources().forEach(source -> published.put(source.place(), source.text()));
        lab.publicTests()
                .resources()
                .forEach((path, bytes) -> published.put(
                        path.replace(ExaminationOrder.WORKING_FILE, ""),
                        new String(bytes, StandardCharsets.ISO_8859_1)));
        List<String> found = new ArrayList<>();
        published.forEach((place, text) -> {
            Map<String, Span> windows = windows(text);
            Set<String> origins = new TreeSet<>();
            List<Span> longest = List.of();
            for (Secret secret : secrets) {
                List<Span> shared = secret.windows().stream()
                        .map(windows::get)
                        .filter(Objects::nonNull)
                        .toList();
                if (shared.size() >= MIN_WINDOWS
                        || 3 * shared.size() >= secret.windows().size()) {
                    origins.add(secret.place());
                    longest = shared.size() > longest.size() ? shared : longest;
                }
            }
            if (!origins.isEmpty()) {
                found.add("%s has code of %s:\n%s"
                        .formatted(place, Notes.list(List.copyOf(origins)), passage(text, longest)));
            }
        });
        return found;
    }

    /** The numbered lines that these windows touch. */
    private static String passage(String text, List<Span> shared) {
        List<String> shown = new ArrayList<>();
        String[] lines = text.split("\n", -1);
        int offset = 0;
        for (int i = 0; i < lines.length; i++) {
            Span line = new Span(offset, offset + lines[i].length());
            if (!lines[i].isBlank()
                    && shared.stream().anyMatch(one -> one.start() < line.end() && line.start() < one.end())) {
                shown.add((i + 1) + ": " + PrintableText.line(lines[i].strip(), 160));
            }
            offset = line.end() + 1;
        }
        return Notes.lines(shown).indent(4).stripTrailing();
    }

    /** Each outermost block that is not the body of a type, with its header. */
    private static List<String> methods(String code) {
        List<String> methods = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (JavaLexer.Token token : JavaLexer.tokens(code)
                .filter(one -> one.text().matches("[{};]"))
                .toList()) {
            if (token.text().equals("{")
                    && (depth > 0
                            || !TYPE.matcher(code).region(start, token.start()).find())) {
                depth++;
            } else if (token.text().equals("}") && depth > 0 && --depth == 0) {
                methods.add(code.substring(start, token.end()));
            }
            start = depth == 0 ? token.end() : start;
        }
        return methods;
    }

    private static String code(Source source) {
        return JavaLexer.replace(source.text(), _ -> " ", JavaLexer.Token::text).replaceAll("(?m)^import .*", " ");
    }

    /** Each run of tokens that has some logic, with its variables numbered in the order of their first use. */
    private static Map<String, Span> windows(String text) {
        Map<String, Span> windows = new HashMap<>();
        if (!text.contains(";")) {
            return windows;
        }
        List<MatchResult> matches = TOKEN.matcher(text).results().toList();
        List<String> tokens = matches.stream().map(MatchResult::group).toList();
        for (int start = 0; start + WINDOW_TOKENS < tokens.size(); start++) {
            List<String> run = tokens.subList(start, start + WINDOW_TOKENS);
            // Checks of arguments look alike everywhere.
            if (Collections.disjoint(LOGIC, run) || run.contains("throw")) {
                continue;
            }
            Map<String, Integer> variables = new HashMap<>();
            StringBuilder window = new StringBuilder();
            for (int i = start; i < start + WINDOW_TOKENS; i++) {
                String token = tokens.get(i);
                boolean isVariable = Character.isLowerCase(token.charAt(0))
                        && !SourceVersion.isKeyword(token)
                        && !tokens.get(i + 1).equals("(");
                window.append(isVariable ? "#" + variables.computeIfAbsent(token, _ -> variables.size()) : token)
                        .append(' ');
            }
            windows.putIfAbsent(
                    window.toString(),
                    new Span(
                            matches.get(start).start(),
                            matches.get(start + WINDOW_TOKENS - 1).end()));
        }
        return windows;
    }
}
