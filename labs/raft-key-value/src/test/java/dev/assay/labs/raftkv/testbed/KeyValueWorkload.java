package dev.assay.labs.raftkv.testbed;

import dev.assay.kit.port.PutResult;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.simulator.Act;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.history.KeyValueHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A group with the solution's key/value machine, and clients of the test's own that read and write all the time. */
public final class KeyValueWorkload {
    private static final List<String> KEYS = List.of("x", "y", "z");
    private static final long TIMEOUT_MILLIS = 400;

    private final ReplicaGroup<KeyCommand, KeyAnswer> group;
    private final Schedule schedule;
    private boolean isOver;

    /** So many servers, none booted yet, and no clients. */
    public KeyValueWorkload(RaftKeyValueSolution solution, int servers, Schedule schedule) {
        this.group = new ReplicaGroup<>(solution, solution::keyValues, KeyAnswer.class, servers, schedule);
        this.schedule = schedule;
    }

    /** The servers. */
    public ReplicaGroup<KeyCommand, KeyAnswer> group() {
        return group;
    }

    /** Before the boot, brings the group into a {@link StartingState} that the schedule chooses. */
    public void drawStartingState() {
        StartingState.draw(schedule).establish(group, number -> number == 1 ? new Put("x", "early", 0) : new Get("w"));
    }

    /** Boots the servers, and starts clients that wait up to so many milliseconds, at least 1, between requests. */
    public void start(int clients, long mostPauseMillis) {
        group.boot();
        for (int client = 1; client <= clients; client++) {
            new BusyClient(client, mostPauseMillis).ask();
        }
    }

    /** So many times, up to 400 ms apart, a server is cut off, loses a link or crashes, or all that ends. */
    public void disturb(int times) {
        Plan.draw(schedule, times, 400, random -> {
            int id = random.nextInt(group.size());
            return switch (random.nextInt(8)) {
                case 0 -> new Act.Isolate(id);
                case 1 -> new Act.FlipLink(id, (id + 1 + random.nextInt(group.size() - 1)) % group.size());
                case 2 -> new Act.Crash(id);
                case 3 -> new Act.CrashInside(id, random.nextInt(5));
                case 4, 5 -> new Act.Heal();
                default -> new Act.BootAll();
            };
        }).run(group.world());
    }

    /** Stops clients and faults, reads the keys, and requires that all answers of the run are linearizable. */
    public void finish() {
        isOver = true;
        int leader = group.settle(new Get(KEYS.getFirst()));
        KEYS.forEach(key -> group.execute(leader, new Get(key)));
        history().requireLinearizable("linearizable");
    }

    /** Built at the end, to leave out requests that were never executed. The monitors have checked their replies. */
    private KeyValueHistory history() {
        AtomicLong nanos = new AtomicLong();
        KeyValueHistory history = new KeyValueHistory(nanos::get);
        Map<RequestId, Runnable> answers = new HashMap<>();
        for (var event : group.requests.events()) {
            var request = event.request();
            nanos.set(event.nanos());
            if (!event.isReply() && request.answer != null) {
                answers.put(request.id, begin(request, history));
            } else if (request.is(ReplyStatus.DONE) && answers.containsKey(request.id)) {
                answers.remove(request.id).run();
            }
        }
        return history;
    }

    /** Records the call, and returns the action that records its answer. */
    private static Runnable begin(ClientRequest<KeyCommand, KeyAnswer> request, KeyValueHistory history) {
        String client = "c" + request.id.client();
        if (request.command instanceof Put(String key, String value, long version)) {
            var put = history.beginPut(client, key, value, version);
            return () -> put.accept(request.answer.written() ? PutResult.DONE : PutResult.REFUSED);
        }
        var get = history.beginGet(client, request.command.key());
        return () -> get.accept(request.answer.current());
    }

    /** Stays with a server as long as that replies DONE, and writes over the version that it has seen last. */
    private final class BusyClient {
        private final int number;
        private final long mostPauseMillis;
        private final RandomStream random;
        private final Map<String, Long> versions = new HashMap<>();
        private int server;
        private ClientRequest<KeyCommand, KeyAnswer> awaited;

        BusyClient(int number, long mostPauseMillis) {
            this.number = number;
            this.mostPauseMillis = mostPauseMillis;
            this.random = schedule.stream("client", number);
        }

        void ask() {
            if (isOver) {
                return;
            }
            String key = KEYS.get(random.nextInt(KEYS.size()));
            KeyCommand command = random.nextInt(3) == 0
                    ? new Get(key)
                    : new Put(key, "v" + random.nextInt(1_000), versions.getOrDefault(key, 0L));
            ClientRequest<KeyCommand, KeyAnswer> request = group.ask(server, number, command);
            awaited = request;
            if (request.reply != null || !group.world().isAlive(server)) {
                goOn(request);
            } else {
                request.whenReplied = () -> goOn(request);
                group.world().after(TIMEOUT_MILLIS, request.whenReplied);
            }
        }

        /** After the reply or the timeout, whichever comes first. */
        private void goOn(ClientRequest<KeyCommand, KeyAnswer> request) {
            if (request != awaited) {
                return;
            }
            awaited = null;
            if (request.is(ReplyStatus.DONE)) {
                versions.put(request.command.key(), request.answer.current().version());
            } else {
                server = (server + 1) % group.size();
            }
            group.world().after(random.nextLong(1, mostPauseMillis + 1), this::ask);
        }
    }
}
