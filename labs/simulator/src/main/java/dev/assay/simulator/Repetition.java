package dev.assay.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what goes on in a world of services although nothing happens: instances ask again and again whether there is
 * something to do. Such steps explain no failure, and there are many of them.
 */
final class Repetition {
    /** A request with more steps than this does something. */
    private static final int MOST_STEPS = 100;

    private static final Pattern CALL_NUMBER = Pattern.compile("calls #\\d+ ");
    private static final String NOTHING_FOUND = "answers []";

    private final Recording recording;
    private final List<Recording.Message> messages;
    private final Set<Integer> events = new HashSet<>();

    private Repetition(Recording recording) {
        this.recording = recording;
        this.messages = recording.messages();
    }

    /** The numbers of all events that say again, word for word, what has been said before. */
    static Set<Integer> in(Recording recording) {
        Repetition repetition = new Repetition(recording);
        repetition.requests();
        repetition.questions();
        loops(recording).forEach(loop -> repetition.events.addAll(loop.subList(1, loop.size() - 1)));
        return repetition.events;
    }

    /**
     * The steps that a request takes three times or more, each time after the same step and without a write, whatever the
     * answer. Each list has the events of one such step. A trace needs only the first and the last of them.
     */
    static List<List<Integer>> loops(Recording recording) {
        int[] starts = recording.requestStarts();
        List<String> texts = new ArrayList<>();
        Map<List<Object>, List<Integer>> same = new LinkedHashMap<>();
        for (Recording.Event event : recording.events) {
            Recording.Message cause = event.message() < 0 ? null : recording.messages.get(event.message());
            texts.add(event.node() + " " + (cause == null ? event.what() : cause.type() + cause.shown())
                    + CALL_NUMBER.matcher(event.actions.toString()).replaceAll(""));
            int before = recording.before(event);
            if (before >= 0 && event.rowsWritten().isEmpty() && !event.attempts.containsValue(true)) {
                same.computeIfAbsent(List.of(starts[event.id()], texts.get(before), texts.getLast()), _ -> new ArrayList<>())
                        .add(event.id());
            }
        }
        return same.values().stream().filter(loop -> loop.size() > 2).toList();
    }

    /** Requests that go as the last one of the same kind did, from the first call to the answer. */
    private void requests() {
        int[] begins = new int[recording.events().size()];
        Map<Integer, List<Recording.Event>> requests = new LinkedHashMap<>();
        for (Recording.Event event : recording.events()) {
            int sentBy = event.message() < 0 ? -1 : message(event).sentBy();
            begins[event.id()] = sentBy < 0 ? event.id() : begins[sentBy];
            requests.computeIfAbsent(begins[event.id()], begin -> new ArrayList<>()).add(event);
        }
        Map<String, String> before = new HashMap<>();
        for (List<Recording.Event> request : requests.values()) {
            Recording.Event first = request.getFirst();
            if (first.kind() != Recording.Kind.REQUEST || request.size() > MOST_STEPS) {
                continue;
            }
            String course = request.stream().map(this::words).collect(Collectors.joining("\n"));
            String last = before.put(first.node() + " " + first.what(), course);
            // When a run ends, requests may still be under way.
            if (last != null && last.startsWith(course)) {
                request.forEach(event -> events.add(event.id()));
            }
        }
    }

    /** Questions that were asked before, and nothing is found again; and whoever goes on as it did before. */
    private void questions() {
        Set<String> asked = new HashSet<>();
        Set<Integer> again = new HashSet<>();
        for (Recording.Event event : recording.events()) {
            boolean isRepeated;
            if (event.message() < 0) {
                isRepeated = event.kind() == Recording.Kind.TIMER && !asked.add(words(event));
            } else if (recording.isOutside(event.node())) {
                // Without an answer it still waits for something to be there.
                isRepeated = (event.journal().isEmpty() || event.journal().equals(List.of(NOTHING_FOUND)))
                        && !asked.add(message(event).from() + " " + words(event).replace(NOTHING_FOUND, ""));
                if (isRepeated) {
                    again.add(event.id());
                }
            } else {
                isRepeated = again.contains(message(event).sentBy());
            }
            if (isRepeated) {
                events.add(event.id());
            }
        }
    }

    private Recording.Message message(Recording.Event event) {
        return messages.get(event.message());
    }

    /** An event without its time and its numbers. */
    private String words(Recording.Event event) {
        String came = event.message() < 0 ? event.what() : said(message(event));
        return event.node() + " " + came + " " + String.join("; ", event.journal()).replaceAll("#\\d+ ", "");
    }

    private static String said(Recording.Message message) {
        return message.type() + message.body();
    }
}
