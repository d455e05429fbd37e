package dev.assay.grader.core.stub;

import dev.assay.grader.input.lab.InvalidLab;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes the solution out of a source of the reference: everything from a line {@code // BEGIN SOLUTION} to a line
 * {@code // END SOLUTION}. Lines {@code // STUB: text} in between are what stands there instead, as far to the right as
 * they are. A region without them leaves nothing behind, unless that would leave a method empty or without a result:
 * such a method gets a TODO comment, and throws if it has to return a value. Imports of the JDK that only the solution
 * needed go too, for they would tell how it works.
 */
public final class Stripper {
    private static final Pattern BEGIN = Pattern.compile("\\s*// BEGIN SOLUTION");
    private static final Pattern END = Pattern.compile("\\s*// END SOLUTION");
    private static final Pattern STUB = Pattern.compile("(\\s*)// STUB: ?(.*)");
    private static final Pattern LIKE_A_STUB = Pattern.compile(".*//.*\\bSTUB:.*");
    private static final Pattern LIKE_A_MARK = Pattern.compile("(?i).*\\b(begin|end)\\s*-?solution\\b.*");
    private static final Pattern JDK_IMPORT = Pattern.compile("import (?:static )?java[.\\w]*\\.(\\w+);");

    private final String place;
    private final List<String> kept = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> lines;
    private int begin;
    private int keptBeforeRegion;

    private Stripper(String place, List<String> lines) {
        this.place = place;
        this.lines = lines;
    }

    /**
     * Strips a source.
     *
     * @param place its path, for messages
     * @param text its text, lines ending with LF
     * @return the text without the solution; empty if nothing is left of it
     * @throws InvalidLab if regions are not closed, not opened, or within each other, or a mark is misspelled
     */
    public static Optional<String> strip(String place, String text) {
        List<String> lines = text.lines().toList();
        Stripper stripper = new Stripper(place, lines);
        for (int i = 0; i < lines.size(); i++) {
            stripper.line(i + 1, lines.get(i));
        }
        if (stripper.begin > 0) {
            stripper.say(stripper.begin, "this BEGIN SOLUTION is never closed; add a line // END SOLUTION");
        }
        if (!stripper.problems.isEmpty()) {
            throw new InvalidLab(stripper.problems);
        }
        return stripper.kept.stream().allMatch(String::isBlank)
                ? Optional.empty()
                : Optional.of(tidy(withoutIdleImports(stripper.kept)));
    }

    /** The solution in a source of the reference, without the marks and the stubs. */
    public static String withoutMarks(String text) {
        return tidy(text.lines()
                .filter(line -> Stream.of(BEGIN, END, STUB).noneMatch(mark -> mark.matcher(line).matches()))
                .toList());
    }

    private void line(int number, String line) {
        Matcher stub = STUB.matcher(line);
        if (BEGIN.matcher(line).matches()) {
            if (begin > 0) {
                say(number, "this BEGIN SOLUTION is inside the one on line %d; close that one first".formatted(begin));
            }
            begin = number;
            keptBeforeRegion = kept.size();
        } else if (END.matcher(line).matches()) {
            if (begin == 0) {
                say(number, "this END SOLUTION closes nothing; add a line // BEGIN SOLUTION above it");
            } else if (kept.size() == keptBeforeRegion && nextText(lines, number).startsWith("}")) {
                String indent = line.substring(0, line.indexOf("//"));
                MethodBody.atEndOf(String.join("\n", kept)).ifPresent(method -> addDefaultStub(method, indent));
            }
            begin = 0;
        } else if (LIKE_A_MARK.matcher(line).matches()) {
            // A mark that is not seen would give the solution away.
            say(number, "write exactly // BEGIN SOLUTION or // END SOLUTION, on a line of its own");
        } else if (stub.matches()) {
            if (begin == 0) {
                say(number, "this STUB is outside of any solution; move it below a line // BEGIN SOLUTION");
            }
            kept.add(stub.group(2).isEmpty() ? "" : stub.group(1) + stub.group(2));
        } else if (LIKE_A_STUB.matcher(line).matches()) {
            // Where an editor has wrapped lines, part of a stub would be lost.
            say(number, "STUB: must directly follow the // that starts the line; put it on a line of its own");
        } else if (begin == 0) {
            kept.add(line);
        }
    }

    private void addDefaultStub(MethodBody method, String indent) {
        boolean needsResult = method.returnsValue() && !method.hasEnded();
        if (needsResult || method.statements().isEmpty() && !kept.getLast().contains("//")) {
            kept.add("%s// TODO Implement %s.".formatted(indent, method.name()));
        }
        if (needsResult) {
            kept.add("%sthrow new UnsupportedOperationException(\"%s is not implemented\");"
                    .formatted(indent, method.name()));
        }
    }

    private void say(int line, String what) {
        problems.add("%s:%d: %s".formatted(place, line, what));
    }

    private static List<String> withoutIdleImports(List<String> lines) {
        return lines.stream().filter(line -> !isIdleImport(line, lines)).toList();
    }

    private static boolean isIdleImport(String line, List<String> lines) {
        Matcher imported = JDK_IMPORT.matcher(line);
        if (!imported.matches()) {
            return false;
        }
        Pattern name = Pattern.compile("\\b" + imported.group(1) + "\\b");
        return lines.stream().noneMatch(other -> !other.equals(line) && name.matcher(other).find());
    }

    /** What has been taken out leaves no holes: at most one empty line, and none at the beginning or end of a block. */
    private static String tidy(List<String> lines) {
        List<String> tidy = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).stripTrailing();
            boolean isHole = line.isEmpty()
                    && (tidy.isEmpty()
                            || tidy.getLast().isEmpty()
                            || tidy.getLast().endsWith("{")
                            || nextText(lines, i).startsWith("}"));
            if (!isHole) {
                tidy.add(line);
            }
        }
        while (tidy.getLast().isEmpty()) {
            tidy.removeLast();
        }
        return String.join("\n", tidy) + "\n";
    }

    private static String nextText(List<String> lines, int from) {
        return lines.subList(from, lines.size()).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("");
    }
}
