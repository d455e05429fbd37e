package dev.assay.grader.authoring.importer.review;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.lab.InvalidLab;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Looks for the solution's code in what students would get, even if it is commented out or its variables are renamed. */
public final class SolutionLeaks {
    private static final int WINDOW_TOKENS = 20;
    private static final Pattern TOKEN = Pattern.compile("[\\w$]+|[^\\s\\w/*]");
    private static final Pattern MARKED = Pattern.compile("(?s)// BEGIN SOLUTION.*?// END SOLUTION");
    private static final Set<String> LOGIC = Set.of("return", "if", "while", "switch", "%");

    /** A passage counts if it has this many windows of one method, or a third of them. Shorter ones are common idioms. */
    private static final int MIN_WINDOWS = 25;

    private static final Pattern TYPE = Pattern.compile("\\b(class|interface|enum|record)\\s+\\w");
    private static final Pattern BOILERPLATE = Pattern.compile("[^{]*\\b(boolean\\s+equals|int\\s+hashCode)\\s*\\(");

    /** A method of the solution, with the windows that its own file in the skeleton lacks. */
    private record Secret(String place, String header, Set<String> windows) {}

    /** The headers of the solution's methods that a text has code of, and a message with the longest shared passage. */
    private record Leak(Set<String> methods, String message) {}

    /** The offsets of a window in its text. */
    private record Span(int start, int end) {}

    private SolutionLeaks() {}

    /** For each file that has such code, its origin and the longest shared passage. The texts are further files, such as the handout, by place. */
    static List<String> in(JUnitSources lab, Map<String, String> texts) {
        Map<String, String> published = new TreeMap<>(texts);
        skeleton(lab).forEach(source -> published.put("the skeleton's " + source.path(), source.text()));
        withPublicTests(lab).forEach(source -> published.put(source.place(), source.text()));
        List<Secret> secrets = secrets(lab);
        return published.entrySet().stream()
                .flatMap(file -> leak(file.getKey(), file.getValue(), secrets).stream())
                .map(Leak::message)
                .toList();
    }

    /**
     * Refuses a lab whose public tests, or their helpers or files, would give students code of the solution.
     *
     * @param earlier the lab before an update; what its file of the same path had is already public
     * @param published the files that the instructor wants to publish anyway
     * @throws InvalidLab with each such file and its passage
     */
    public static void requireNoneInTests(JUnitSources lab, Optional<JUnitSources> earlier, Globs published) {
        Map<String, Set<String>> known = new HashMap<>();
        earlier.ifPresent(old -> {
            List<Secret> secrets = secrets(old);
            withPublicTests(old)
                    .forEach(file -> leak(file.place(), file.text(), secrets)
                            .ifPresent(leak -> known.put(file.path(), leak.methods())));
        });
        List<Secret> secrets = secrets(lab);
        Map<String, String> found = new TreeMap<>();
        for (Source file : withPublicTests(lab)) {
            leak(file.place(), file.text(), secrets)
                    .filter(leak -> !known.getOrDefault(file.path(), Set.of()).containsAll(leak.methods()))
                    .filter(_ -> !isPublished(file, published))
                    .ifPresent(leak -> found.put(file.place(), leak.message()));
        }
        if (!found.isEmpty()) {
            throw new InvalidLab(List.of(
                    "Students would get code of the solution with the public tests:",
                    String.join("\n", found.values()),
                    "Remove that code, or hide the tests that use it with --hidden. If students may have it, add --public "
                            + String.join(" --public ", found.keySet())));
        }
    }

    /**
     * Refuses a handout that Assay has chosen, if it has code of the solution.
     *
     * @param present the pack's handout so far, or "" for a new lab; students already have its code
     * @throws InvalidLab with the passage
     */
    public static void requireNoneInHandout(JUnitSources lab, ProjectFiles.Instructions handout, String present) {
        List<Secret> secrets = secrets(lab);
        Set<String> known = leak("", present, secrets).map(Leak::methods).orElse(Set.of());
        Optional<Leak> leak =
                leak(handout.origin(), handout.text(), secrets).filter(found -> !known.containsAll(found.methods()));
        if (leak.isPresent()) {
            throw new InvalidLab(List.of(
                    "Students would get code of the solution with the handout:",
                    leak.get().message(),
                    "Remove that code, or name the handout with --handout FILE. If students may have the code, that can be"
                            + " this file."));
        }
    }

    private static boolean isPublished(Source file, Globs published) {
        return file.path().endsWith(".java")
                ? published.select(new JavaFile(file.place(), file.text()))
                : published.select(file.place());
    }

    /** The sources and files that students get with the public tests. */
    private static List<Source> withPublicTests(JUnitSources lab) {
        List<Source> all = new ArrayList<>(lab.publicTests().sources());
        lab.publicTests()
                .resources()
                .forEach((path, bytes) -> all.add(new Source(
                        path,
                        path.replace(ExaminationOrder.WORKING_FILE, ""),
                        new String(bytes, StandardCharsets.ISO_8859_1))));
        return all;
    }

    private static List<Source> skeleton(JUnitSources lab) {
        return lab.starter().isEmpty()
                ? lab.reference().stream()
                        .map(one -> new Source(
                                one.path(),
                                one.place(),
                                MARKED.matcher(one.text()).replaceAll("")))
                        .toList()
                : lab.starter();
    }

    private static List<Secret> secrets(JUnitSources lab) {
        List<Source> skeleton = skeleton(lab);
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
                    String header = method.substring(0, method.indexOf('{')).replaceAll("\\s", "");
                    secrets.add(new Secret(solution.place(), header, own));
                }
            }
        }
        return secrets;
    }

    private static Optional<Leak> leak(String place, String text, List<Secret> secrets) {
        // A copy may be commented out, or have comments between its statements.
        Map<String, Span> windows = windows(text);
        windows.putAll(windows(
                JavaLexer.replace(text, comment -> " ".repeat(comment.text().length()), JavaLexer.Token::text)));
        Set<String> origins = new TreeSet<>();
        Set<String> methods = new HashSet<>();
        List<Span> longest = List.of();
        for (Secret secret : secrets) {
            List<Span> shared = secret.windows().stream()
                    .map(windows::get)
                    .filter(Objects::nonNull)
                    .toList();
            if (shared.size() >= MIN_WINDOWS
                    || 3 * shared.size() >= secret.windows().size()) {
                origins.add(secret.place());
                methods.add(secret.header());
                longest = shared.size() > longest.size() ? shared : longest;
            }
        }
        if (origins.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Leak(
                methods,
                "%s has code of %s:\n%s".formatted(place, Notes.list(List.copyOf(origins)), passage(text, longest))));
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
