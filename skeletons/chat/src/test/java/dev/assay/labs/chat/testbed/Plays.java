package dev.assay.labs.chat.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For {@code assay explore}: one server, and two phones in one conversation. */
public final class Plays implements Playground<ChatSolution> {
    @Override
    public void open(ChatSolution solution, Schedule schedule, ClientMoves clients) {
        Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution).withServers(0L), schedule);
        String conversation = messenger.conversation("g", "ann", "bob");
        for (String user : List.of("ann", "bob")) {
            Phone phone = messenger.phone(user, "d0").online();
            messenger.world().show("screen of " + user, () -> screen(phone, conversation));
        }
        Users users = new Users(messenger, List.of(conversation), schedule.stream("users"));
        users.offer(clients);
        messenger.world().runFor(500);
        clients.check("both see every message once", users::settle);
    }

    private static Map<Integer, String> screen(Phone phone, String conversation) {
        Map<Integer, String> lines = new TreeMap<>();
        phone.history(conversation).forEach(shown ->
                lines.put(lines.size() + 1, shown.message().sender() + ": " + shown.message().body()));
        return lines;
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "s0", "chat server",
                "ann writes", "ann sends a message",
                "bob writes", "bob sends a message");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("lost-push", "A push is lost", """
                        # Ann sends a message.
                        ask ann writes
                        # The message is stored, and is about to be pushed.
                        until s0 push
                        # A push is sent at most once. Neither side notices that this one is lost.
                        lose-call s0 push
                        # Bob sends a message too.
                        ask bob writes
                        # A phone that finds a gap in the numbers asks for what it has missed.
                        run 1000
                        # Both screens show both messages, each once.
                        check both see every message once
                        """),
                new PreparedPlay("dies-sending", "The server crashes in the middle of a send", """
                        # Ann sends a message.
                        ask ann writes
                        # The server is about to hand the message on for delivery.
                        until s0 log append
                        # It crashes, and Ann's phone gets no answer.
                        die-before s0 log append
                        # The phone retries with the same id, and the message appears once.
                        check both see every message once
                        """),
                new PreparedPlay("offline", "A phone catches up", """
                        # Bob's phone loses its connection.
                        ask bob goes offline
                        # Ann sends a message.
                        ask ann writes
                        # Bob's message waits on his phone.
                        ask bob writes
                        # The screens differ.
                        run 500
                        # Bob's phone connects again.
                        ask bob comes back
                        # Both screens show the server's order.
                        run 1000
                        """));
    }
}
