package dev.assay.labs.leaderboard.testbed;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;
import dev.assay.simulator.service.Server;
import java.util.List;

/** The situations in which a leaderboard is likely to go wrong, and which the graded tests must reach. */
public enum Situation implements DangerousSituation {
    @When("A ranked set loses its last member")
    SET_EMPTIED,
    @When(
            value = "The log is read",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    LOG_READ,
    @When(
            value = "An event's row is written",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    ROW_WRITE,
    @When(
            value = "The only instance commits",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    COMMIT_ALONE,
    @When(
            value = "An instance commits while another one is running",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    COMMIT_WITH_RIVAL,
    @When(
            value = "A starting instance calls the store",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    REBUILD,
    @When(
            value = "Over 1,000 rows are scanned while another instance is running",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.SLOW})
    PAGED_REBUILD,
    @When("A copy of a stored event has a time in another month")
    COPY_IN_OTHER_MONTH,
    @When("Seventy calls of the consumers fail in a row")
    COUNTING_OUTAGE,
    @When(
            value = "A nickname is read",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    NICKNAME_READ,
    @When(
            value = "A snapshot is sent",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.SLOW, CallOutcome.CRASH})
    PUSH,
    @When("A month ends between building a snapshot and sending it")
    PUSH_AFTER_MONTH_END,
    @When("A user wins while a call of the publishing instance is paused")
    WIN_DURING_CALL,
    @When("Two successive pushes differ only in user ids")
    ONLY_USER_CHANGES,
    @When("Seventy calls of the publishing instance fail in a row")
    PUBLISHING_OUTAGE,
    @When("An instance takes over publishing after its predecessor pushed during its lifetime")
    STANDBY_TAKES_OVER,
    @When(
            value = "A total is written to a shard",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SHARD_WRITE,
    @When(
            value = "A user is removed from the old band",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SHARD_REMOVAL,
    @When(
            value = "A shard is read",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SHARD_READ,
    @When("top() is called while several users are in two bands")
    USERS_IN_TWO_BANDS;

    /** Reports the situations that the port calls in an arena show. */
    public static void watch(Arena arena) {
        arena.world().onCall((call, outcome) -> {
            if (outcome == CallOutcome.ANSWERED) {
                return;
            }
            List<String> running = arena.servers().stream()
                    .filter(Server::isUp)
                    .map(server -> server.instance().name())
                    .toList();
            String operation = call.operation();
            if (!call.port().equals("store")) {
                (call.port().equals("log") ? LOG_READ : PUSH).reached(outcome);
            } else if (!running.contains(call.instance())) {
                boolean isPaged = operation.startsWith("scan") && !running.isEmpty() && arena.storedEvents() > 1_000;
                (isPaged ? PAGED_REBUILD : REBUILD).reached(outcome);
            } else if (operation.equals("tx commit")) {
                (running.size() == 1 ? COMMIT_ALONE : COMMIT_WITH_RIVAL).reached(outcome);
            } else if (operation.contains(" user_score ")) {
                ROW_WRITE.reached(outcome);
            } else if (operation.contains(" users ")) {
                NICKNAME_READ.reached(outcome);
            }
        });
    }
}
