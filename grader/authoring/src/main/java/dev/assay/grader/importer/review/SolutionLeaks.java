package dev.assay.grader.importer.review;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.importer.files.Notes;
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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Looks for the solution's code in what students would get, even if it is commented out or its variables are renamed. */
final class SolutionLeaks {
    private static final int WINDOW_TOKENS = 20;
    private static final Pattern TOKEN = Pattern.compile("[\\w$]+|[^\\s\\w/*]");
    private static final Pattern MARKED = Pattern.compile("(?s)// BEGIN SOLUTION.*?// END SOLUTION");
    private static final Set<String> LOGIC = Set.of("return", "if", "while", "switch", "%");

    private SolutionLeaks() {}

    /** A line for each file that has such code. The texts are further files, such as the handout, by place. */
    static List<String> in(JUnitSources lab, Map<String, String> texts) {
        List<Source> skeleton = lab.starter().isEmpty()
                ? lab.reference().stream()
                        .map(one -> new Source(
                                one.path(),
                                one.place(),
                                MARKED.matcher(one.text()).replaceAll("")))
                        .toList()
                : lab.starter();
        Map<String, String> secret = new HashMap<>();
        for (Source solution : lab.reference()) {
            Set<String> own = windows(code(solution));
            skeleton.stream()
                    .filter(start -> start.path().equals(solution.path()))
                    .forEach(start -> own.removeAll(windows(code(start))));
            own.forEach(window -> secret.putIfAbsent(window, solution.place()));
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
            List<String> origins = windows(text).stream()
                    .map(secret::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .sorted()
                    .toList();
            if (!origins.isEmpty()) {
                found.add("%s has code of %s".formatted(place, Notes.list(origins)));
            }
        });
        return found;
    }

    private static String code(Source source) {
        return JavaLexer.replace(source.text(), _ -> " ", JavaLexer.Token::text).replaceAll("(?m)^import .*", " ");
    }

    /** Each run of tokens that has some logic, with its variables numbered in the order of their first use. */
    private static Set<String> windows(String text) {
        Set<String> windows = new HashSet<>();
        if (!text.contains(";")) {
            return windows;
        }
        List<String> tokens =
                TOKEN.matcher(text).results().map(MatchResult::group).toList();
        for (int start = 0; start + WINDOW_TOKENS < tokens.size(); start++) {
            if (Collections.disjoint(LOGIC, tokens.subList(start, start + WINDOW_TOKENS))) {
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
            windows.add(window.toString());
        }
        return windows;
    }
}
