package dev.assay.labs.chat.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Tick;
import dev.assay.labs.chat.testbed.Messenger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Users and conversations that come after a full page of others, whatever page size the solution has chosen. */
@Part(id = Part.STRESS, title = "Stress")
final class FullPages {
    private static final int MAX_FILLED_ROWS = 10_000;
    private static final String HINT =
            "A larger limit does not replace paging. Continue each scan until a page is not full.";

    @Test
    @Check(
            id = "X11",
            title = "A heartbeat and a receipt need more rows than their largest page",
            hint = HINT,
            hintFor = {"heads", "tick"})
    void queries(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withServers(0L, 0L, 0L, 0L, 0L), schedule);
            String group = messenger.conversation("g", "a", "z");
            messenger.now("send", service -> service.send("a", "d", group, "m", "hello"));
            messenger.now("receipt", service -> service.receipt(group, 1));
            messenger.now("beat", service -> service.beat("z", "d", "zd-1"));
            int rows = messenger.store().maxScanLimit(MAX_FILLED_ROWS);
            IntStream.range(0, rows).forEach(i -> messenger.conversation("n" + i, "z"));
            String last = messenger.conversation("z", "a", "z");
            messenger.now("send", service -> service.send("a", "d", last, "n", "hello"));
            messenger.world().runFor(2_000); // the heads may be written by fanout
            Reply reply = messenger.now("beat", service -> service.beat("z", "d", "zd-1"));
            Require.about(last)
                    .that(
                            "heads",
                            reply instanceof Reply.Heads(List<Reply.Head> heads)
                                    && heads != null
                                    && heads.stream().anyMatch(new Reply.Head(last, 1, 0)::equals),
                            "For a user with many conversations, beat left out one with a new message, so a device"
                                    + " would never fetch it.",
                            "beat did not report the new message in " + last + ", the last of " + (rows + 2)
                                    + " conversations.");
            // Only the fifth server stays up. It runs no fanout, which could read all former members for each notice.
            IntStream.range(0, 4).forEach(i -> messenger.server(i).downFor(86_400_000));
            for (int i = 0; i < rows; i++) {
                String name = "n" + i;
                messenger.now("add", service -> service.add("a", group, name));
                messenger.now("remove", service -> service.remove("a", group, name));
            }
            Require.about(group)
                    .that(
                            "tick",
                            messenger.now("receipt", service -> service.receipt(group, 1)) == Tick.SENT,
                            "In a group with many former members, receipt did not return SENT for a message that its"
                                    + " recipient had not received.",
                            "receipt must return SENT, because z has not received the message. The group has " + rows
                                    + " former members.");
        });
    }

    @Test
    @Check(
            id = "X12",
            title = "A message is pushed in a group that is larger than the largest page",
            hint = HINT,
            hintFor = "fan-out")
    void pushes(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig config = new ChatConfig(MAX_FILLED_ROWS + 2, 50, 30_000, 60_000, 4_096);
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withConfig(config), schedule);
            List<Record> frames = new ArrayList<>();
            messenger.listen("zd-1", frames::add);
            messenger.now("beat", service -> service.beat("z", "d", "zd-1"));
            requirePush(messenger, 0, frames);
            requirePush(messenger, messenger.store().maxScanLimit(MAX_FILLED_ROWS), frames);
        });
    }

    private static void requirePush(Messenger messenger, int others, List<Record> frames) {
        String[] members = IntStream.rangeClosed(0, others)
                .mapToObj(i -> i < others ? "n" + i : "z")
                .toArray(String[]::new);
        String group = messenger.conversation("g" + frames.size(), "a", members);
        messenger.now("send", service -> service.send("a", "d", group, group, "hello"));
        Require.about(group)
                .that(
                        "fan-out",
                        messenger
                                .world()
                                .runUntil(
                                        () -> frames.stream()
                                                .anyMatch(frame -> frame instanceof Frame.Deliver(Message message)
                                                        && message.conversation()
                                                                .equals(group)),
                                        10_000 + 30L * others),
                        "fanout did not push a message to the last member of a group.",
                        "fanout did not push a message to z, the last of " + (others + 2) + " members.");
    }
}
