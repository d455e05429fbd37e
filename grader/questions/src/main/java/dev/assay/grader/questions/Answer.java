package dev.assay.grader.questions;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The correct answer to a question, and the rules for comparing it with what a student has typed. Case, spacing and
 * quotation marks never matter.
 *
 * @param accepted the correct answers, at least one; the first is the one to show
 */
public record Answer(Form form, List<String> accepted) {
    private static final Pattern FILE = Pattern.compile("[\\w/]*\\.java\\b");
    private static final Pattern LINE_LIST =
            Pattern.compile("\\d+(?:(?:[-,;/( ]|\\b(?:or|and|to|line)\\b)++\\d+(?![a-z]))*+");
    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final Pattern NUMBER = Pattern.compile("([-+]?\\d[\\d_., ]*?) ?\\p{L}*");
    private static final Pattern GROUPED = Pattern.compile("[-+]?[1-9]\\d{0,2}([_., ])\\d{3}(?:\\1\\d{3})*");
    private static final Pattern METHOD = Pattern.compile("[\\p{L}_$][\\p{L}\\d_$]*+(?!\\.[\\p{L}_$])");
    private static final Pattern LABEL = Pattern.compile("([\\p{L}_]\\w*) ?[=:] ?");
    private static final Pattern NAMED_PART = Pattern.compile(LABEL + "([^,;\\])}]*)");
    private static final Pattern PART = Pattern.compile("[\\p{L}\\d_-]+(?:\\.\\d+)?");

    /** How answers are compared. */
    public enum Form {
        /** A line number. A response may also name the file, or several correct lines. */
        LINE,
        /** Line numbers in order. */
        LINES,
        /** Method names in order, with or without classes and arguments. */
        METHODS,
        /** A number, with or without digit grouping and a unit. */
        NUMBER,
        /** An enum constant, with or without its type. */
        CONSTANT,
        /** A string. */
        TEXT,
        /** The elements of a list or the components of a record in order, or named components in any order. */
        PARTS
    }

    public Answer {
        accepted = List.copyOf(accepted);
        if (accepted.isEmpty()) {
            throw new IllegalArgumentException("an answer needs at least one accepted text");
        }
    }

    /** The answer as the key shows it. */
    public String text() {
        return form == Form.LINE ? String.join(" or ", accepted) : accepted.getFirst();
    }

    /** Whether a response is correct. */
    public boolean accepts(String response) {
        String typed = plain(response);
        if (form == Form.LINE) {
            Matcher lines = LINE_LIST.matcher(FILE.matcher(typed).replaceAll(""));
            return lines.find() && accepted.containsAll(all(DIGITS, lines.group()));
        }
        if (form == Form.PARTS) {
            Map<String, List<String>> expected = namedParts(plain(accepted.getFirst()));
            if (!expected.isEmpty() && namedParts(typed).keySet().equals(expected.keySet())) {
                return namedParts(typed).equals(expected);
            }
        }
        return accepted.stream().map(Answer::plain).anyMatch(correct -> isSame(correct, typed));
    }

    private boolean isSame(String correct, String typed) {
        return switch (form) {
            case LINE, LINES ->
                all(DIGITS, correct).equals(all(DIGITS, FILE.matcher(typed).replaceAll("")));
            case METHODS -> methods(correct).equals(methods(typed));
            case NUMBER -> isNumber(new BigDecimal(correct), withoutName(typed));
            case CONSTANT ->
                correct.equals(withoutName(typed).replaceFirst(".*\\.", "").replace(' ', '_'));
            case TEXT -> {
                // In "cart:u17", the prefix is part of the value rather than a label.
                String unlabelled = typed.matches("[\\w.]+:\\S.*") ? typed : withoutName(typed);
                yield List.of(typed.replace(" ", ""), unlabelled.replace(" ", ""))
                        .contains(correct.replace(" ", ""));
            }
            case PARTS -> parts(correct).equals(parts(typed));
        };
    }

    /** Removes what keyboards, word processors and exports add: Canvas, for example, writes a comma as "\,". */
    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\u2010-\u2015\u2212]", "-")
                .replaceAll("[\"'`\\\\\u2018-\u201f]", "")
                .replaceAll("\\s+", " ")
                .strip()
                .replaceFirst(" ?[.;]$", "");
    }

    private static String withoutName(String typed) {
        return typed.replaceFirst("^[\\p{L}_][\\w.]* ?(=|:| is ) ?", "");
    }

    private static boolean isNumber(BigDecimal correct, String typed) {
        Matcher number = NUMBER.matcher(typed);
        if (!number.matches()) {
            return false;
        }
        String digits = number.group(1).strip();
        // "1,500" is 1500 in some countries and 1.5 in others, so both readings count.
        Optional<String> grouped =
                Optional.of(digits).filter(GROUPED.asMatchPredicate()).map(text -> text.replaceAll("[_., ]", ""));
        Optional<String> decimal =
                Optional.of(digits.replace(',', '.')).filter(text -> text.matches("[-+]?\\d+(\\.\\d+)?"));
        return List.of(grouped, decimal).stream()
                .flatMap(Optional::stream)
                .anyMatch(text -> new BigDecimal(text).compareTo(correct) == 0);
    }

    private static List<String> methods(String text) {
        String names = text;
        String previous;
        do {
            previous = names;
            names = names.replaceAll("\\([^()]*\\)", " ");
        } while (!names.equals(previous));
        return all(METHOD, names.replaceAll("\\w+(::|#)", "")).stream()
                .filter(word -> !word.equals("then") && !word.equals("and"))
                .toList();
    }

    private static Map<String, List<String>> namedParts(String text) {
        return NAMED_PART
                .matcher(text)
                .results()
                .collect(Collectors.toMap(part -> part.group(1), part -> parts(part.group(2)), (first, _) -> first));
    }

    private static List<String> parts(String text) {
        String bare = LABEL.matcher(text)
                .replaceAll(" ")
                .replaceAll("\\bnew |\\b(list|arrays)\\.\\w+|\\b\\p{L}\\w*\\.(?=\\p{L})", " ")
                .replaceAll("\\b(\\d+)(l|\\.0+)\\b", "$1")
                .replaceAll("(?<=\\d)_(?=\\d{3}\\b)", "");
        return all(PART, bare);
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
