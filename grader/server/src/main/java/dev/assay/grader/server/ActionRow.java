package dev.assay.grader.server;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.serving.ShownAction;
import dev.assay.grader.publish.site.HandoutSite;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Actions that the template {@code actions} shows with one undo. A decision for a group records one for each member.
 *
 * @param numbers separated by spaces
 * @param undoLink empty if they cannot be undone
 */
record ActionRow(String numbers, List<String> texts, String author, String time, String undoLink) {
    static List<ActionRow> of(List<ShownAction> actions, Visit visit, LongFunction<String> undoLink) {
        List<List<ShownAction>> rows = new ArrayList<>();
        for (ShownAction action : actions) {
            if (rows.isEmpty() || !belongTogether(rows.getLast().getLast(), action)) {
                rows.add(new ArrayList<>());
            }
            rows.getLast().add(action);
        }
        ZoneId zone = visit.view().course().zone().orElse(ZoneOffset.UTC);
        return rows.stream().map(row -> of(row, zone, undoLink)).toList();
    }

    private static ActionRow of(List<ShownAction> row, ZoneId zone, LongFunction<String> undoLink) {
        ShownAction first = row.getFirst();
        Entry entry = first.entry();
        boolean isFinal = entry.decision() instanceof Decision.Erased || entry.decision() instanceof Decision.Disputed;
        return new ActionRow(
                row.stream().map(one -> Long.toString(one.entry().number())).collect(Collectors.joining(" ")),
                row.stream()
                        .map(one -> one.entry().number() + ": " + one.text())
                        .toList(),
                first.author(),
                HandoutSite.date(entry.time().atZone(zone)),
                first.isInForce() && !isFinal ? undoLink.apply(entry.number()) : "");
    }

    private static boolean belongTogether(ShownAction newer, ShownAction older) {
        return newer.entry().decision() instanceof Decision.AboutSubmission one
                && older.entry().decision() instanceof Decision.AboutSubmission other
                && one.getClass() == other.getClass()
                && one.submission().digest().equals(other.submission().digest())
                && !one.submission().account().equals(other.submission().account())
                && newer.entry().number() == older.entry().number() + 1
                && newer.entry().reason().equals(older.entry().reason())
                && newer.isInForce() == older.isInForce();
    }
}
