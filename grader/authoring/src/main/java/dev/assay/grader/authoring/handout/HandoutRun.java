package dev.assay.grader.authoring.handout;

import dev.assay.exam.protocol.Traced;
import dev.assay.exam.protocol.Traced.Event;
import dev.assay.exam.protocol.Traced.Message;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.reports.TerminalCard.Detail;
import dev.assay.grader.reports.TerminalCard.Style;
import dev.assay.grader.reports.TraceText;
import dev.assay.grader.reports.html.TraceFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What came of a student's check, in the student's own terminal of 80 columns.
 *
 * @param card the scorecard of the public tests
 * @param traces recordings of their failures, by the ids of the tests
 * @param isExcerpt whether the recordings have only some of their steps, and so may lack the failing one
 */
public record HandoutRun(Scorecard card, SortedMap<String, TraceFile> traces, boolean isExcerpt) {
    private static final String LEFT_OUT = "...";
    /** What students type in their project. */
    private static final String PROGRAM = "./assay";
    private static final Style STYLE = Style.DEFAULT.startedAs(PROGRAM);
    private static final Pattern FAILURE = Pattern.compile("✗ (\\S+)  .*", Pattern.DOTALL);

    /** A check with whole recordings. */
    public HandoutRun(Scorecard card, SortedMap<String, TraceFile> traces) {
        this(card, traces, false);
    }

    /**
     * What {@code assay check} prints.
     *
     * @param tests the failures that are shown; others are left out, and three dots say so; empty for all
     */
    List<String> checked(List<String> tests) {
        List<String> shown = new ArrayList<>();
        boolean showsAll = !tests.isEmpty() && !card.steps().isEmpty();
        Detail detail = showsAll ? Detail.EVERYTHING : Detail.FIRST_FAILURE;
        for (String paragraph : TerminalCard.progress(card, STYLE, detail, List.of(), List.of(), traces).split("\n\n")) {
            Matcher failure = FAILURE.matcher(paragraph);
            if (tests.isEmpty() || !failure.matches() || tests.contains(failure.group(1))) {
                shown.add(paragraph);
            } else if (!shown.getLast().equals(LEFT_OUT)) {
                shown.add(LEFT_OUT);
            }
        }
        return lines("$ " + PROGRAM + (showsAll ? " check --all\n" : " check\n") + String.join("\n\n", shown));
    }

    /** Whether a test does not pass. */
    boolean fails(String test) {
        return card.tests().stream().anyMatch(one -> one.id().equals(test) && one.status() != TestStatus.PASSED);
    }

    /** What {@code assay replay --steps} prints of a failure; empty if there is no recording of it. */
    Optional<List<String>> steps(String test) {
        return Optional.ofNullable(traces.get(test)).map(trace -> lines(
                "$ %s replay assay-out/traces/%s.json --steps\n".formatted(PROGRAM, test)
                        + TraceText.head(trace) + "\n"
                        + (isExcerpt ? "" : TraceText.opening(trace.run(), STYLE))
                        + TraceText.render(trace.run(), STYLE)));
    }

    /** The drawing of a failure, as an SVG file; empty if there is no recording of it. */
    Optional<String> figure(String test, String title) {
        return Optional.ofNullable(traces.get(test)).map(trace -> TraceFigure.svg(trace.run(), title));
    }

    /** The drawing of a history that is not linearizable, as an SVG file; empty if the failure has none. */
    Optional<String> history(String test, String title) {
        return Optional.ofNullable(traces.get(test)).flatMap(trace -> TraceFigure.historySvg(trace.run(), title));
    }

    /**
     * The same with recordings of which only some steps are kept; those that a recording does not have are no trouble.
     *
     * @param from the number of the first, from 1
     * @param to the number of the last
     */
    HandoutRun withSteps(int from, int to) {
        SortedMap<String, TraceFile> shorter = new TreeMap<>();
        traces.forEach((id, trace) -> shorter.put(
                id, new TraceFile(trace.lab(), trace.test(), some(trace.run(), from, to))));
        return new HandoutRun(card, shorter, true);
    }

    private static FailedRun some(FailedRun run, int from, int to) {
        List<Event> events = run.events().stream().skip(from - 1L).limit(to - from + 1L).toList();
        Set<Integer> handled = events.stream()
                .flatMap(event -> event.message().stream().boxed())
                .collect(Collectors.toSet());
        List<Message> messages = run.messages().stream()
                .filter(one -> handled.contains(one.id())
                        || one.sentBy().isPresent() && isWithin(events, one.sentBy().getAsInt())
                        && (one.fate() != Traced.Fate.ARRIVED || run.event(one.sentBy().getAsInt()).isPresent()))
                .toList();
        int omitted = run.omitted() + run.events().size() - events.size();
        return new FailedRun(run.verdict(), run.lanes(), messages, events, omitted, run.replay());
    }

    private static boolean isWithin(List<Event> events, int id) {
        return !events.isEmpty() && events.getFirst().id() <= id && id <= events.getLast().id();
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::stripTrailing).toList();
    }
}
