package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;

/** One read or write of a clerk, held against what {@code RaftKeyValueSolution.clerk} says. */
final class ClerkOperation {
    static final int NOBODY = -1;

    /** A clerk that draws among 7 servers misses one so often in a row once in 10^13 times. */
    private static final int MOST_TRIES_WITHOUT_A_SERVER = 200;
    /** Far more nested calls than a retry loop needs, and fewer than the rounds of a long outage. */
    private static final int MAX_DEPTH = 500;

    private static final long SHORTEST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    /** Half the delay of a late attempt, so that one pause cannot outlast it. */
    private static final long TOLERATED_PAUSE_MILLIS = 2_500;

    private static final long TOLERATED_NEEDLESS_PAUSE_MILLIS = 250;
    private static final long TOLERATED_ROUNDS = 8;

    /** A write may send this many reads, and one more for each of its attempts. */
    private static final int TOLERATED_READS = 3;

    private final World world;
    private final KeyCommand command;
    private final int lastLeader;
    /** For each server the number of the last try that went there. */
    private final int[] lastTry;

    private int tries;
    private int extraReads;
    private boolean hasTriedRead;
    /** When the failed additional read began; null once the clerk has moved on. */
    private Long failedReadMillis;

    private boolean hasLateAttempt;
    private long idleSinceMillis;
    private int triesWithoutPause;
    private long pausedMillis;

    private boolean isInDoubt;
    private boolean hasWritten;
    private boolean isCalledRefused;
    /** Null until a server has replied DONE. */
    private KeyAnswer answer;
    /** The answer to an additional read that found another version than the write needs; null if there is none. */
    private KeyAnswer mismatch;

    ClerkOperation(World world, KeyCommand command, int servers, int lastLeader) {
        this.world = world;
        this.command = command;
        this.lastLeader = lastLeader;
        this.lastTry = new int[servers];
        this.idleSinceMillis = world.nowMillis();
    }

    void tries(int server, KeyCommand sent) {
        if (!command.equals(sent)) {
            throw Violation.of(
                    "tries",
                    "A clerk sent a different command than the one of its operation.",
                    "The clerk sent " + sent + ", but it may send only " + command + ".");
        }
        if (answer != null) {
            throw Violation.of("tries", "The clerk sent another request after a server had replied DONE.");
        }
        boolean skipsLeader = tries == 0 && lastLeader != NOBODY && server != lastLeader;
        if (skipsLeader && Conventions.areEnforced()) {
            throw Violation.of(
                    "tries",
                    "A clerk did not begin an operation with the server that had replied DONE last.",
                    "The clerk asked S" + server + " first. It must start with S" + lastLeader
                            + ", which last replied DONE.");
        }
        requirePace();
        lastTry[server] = ++tries;
        for (int other = 0; other < lastTry.length; other++) {
            if (tries - lastTry[other] > MOST_TRIES_WITHOUT_A_SERVER) {
                throw Violation.of(
                        "tries",
                        "A clerk made more than 200 attempts in a row without asking one of the servers.",
                        "A clerk has made more than " + MOST_TRIES_WITHOUT_A_SERVER
                                + " attempts in a row without asking S" + other + ".");
            }
        }
    }

    /** Whether this is a read during a write, which a graded test answers without counting it as an attempt. */
    boolean toleratesRead(KeyCommand sent) {
        return command instanceof Put
                && sent instanceof KeyCommand.Get
                && !Conventions.exceeds(extraReads + 1, 0, TOLERATED_READS + tries);
    }

    /** Notes an additional read, and returns whether it is the first one. */
    boolean beginsFirstRead() {
        if (hasTriedRead) {
            return false;
        }
        hasTriedRead = true;
        failedReadMillis = world.nowMillis();
        return true;
    }

    /** A failed read and one pause after it do not count towards the pause between attempts. */
    void excuseFailedRead() {
        if (failedReadMillis != null) {
            idleSinceMillis += Math.min(world.nowMillis() - failedReadMillis, TOLERATED_PAUSE_MILLIS);
            failedReadMillis = null;
        }
    }

    /** If the clerk reads during a write, a delayed attempt arrives just before the next one, too late for any read. */
    boolean releasesLateAttempt() {
        return hasLateAttempt && hasTriedRead;
    }

    void extraReadEnded(String key, KeyAnswer found, long tookMillis) {
        extraReads++;
        idleSinceMillis += tookMillis;
        if (command instanceof Put put && put.key().equals(key) && put.version() != found.current().version()) {
            mismatch = found;
        }
    }

    void requireNoRecursion() {
        if (Fuel.depth() > MAX_DEPTH) {
            throw Violation.of("tries", "The clerk retries by recursion, so a long enough outage overflows its stack.")
                    .withHint("Retry in a loop. A method that calls itself uses more of the stack for each attempt.");
        }
    }

    private void requirePace() {
        long pause = world.nowMillis() - idleSinceMillis;
        if (tries == 0 && Conventions.exceeds(pause, 0, TOLERATED_NEEDLESS_PAUSE_MILLIS)) {
            throw Violation.of("pause", "The clerk paused before its first attempt, when nothing had failed.");
        }
        if (Conventions.exceeds(pause, LONGEST_PAUSE_MILLIS, TOLERATED_PAUSE_MILLIS)) {
            throw Violation.of(
                    "pause",
                    "A clerk paused for more than 1,000 ms between two attempts.",
                    "The clerk paused for " + pause + " ms between two attempts. The limit is 1,000 ms.");
        }
        pausedMillis += pause;
        if (pausedMillis >= SHORTEST_PAUSE_MILLIS) {
            pausedMillis = 0;
            triesWithoutPause = 0;
        }
        if (Conventions.exceeds(++triesWithoutPause, 2L * lastTry.length, TOLERATED_ROUNDS * lastTry.length)) {
            throw Violation.of("pause", "The clerk began a third round of attempts without pausing for 10 ms.");
        }
    }

    void executed(KeyAnswer result) {
        Situation.LATE_ATTEMPT.reachedIf(answer != null);
        hasWritten |= result.written();
    }

    void answered(KeyAnswer result) {
        Situation.THOUSAND_ROUNDS.reachedIf(tries > 1_000 * lastTry.length);
        Situation.REFUSED_AFTER_OWN_WRITE.reachedIf(hasWritten && !result.written());
        answer = result;
    }

    void tryEnded(TryOutcome outcome) {
        isInDoubt |= outcome.leavesDoubt();
        hasLateAttempt = outcome == TryOutcome.SILENT_LATE;
        idleSinceMillis = world.nowMillis();
        if (outcome.leavesDoubt() && !outcome.fault().equals(Faults.NONE)) {
            pausedMillis += SHORTEST_PAUSE_MILLIS; // to wait for a timeout is pause enough
        }
    }

    void endsWith(Versioned<String> found) {
        requireAnswered();
        if (!answer.current().equals(found)) {
            throw Violation.of(
                    "truth",
                    "A read returned something other than the version and value in the server's answer.",
                    "get() must return the server's answer, " + answer.current() + ", but returned something else.");
        }
    }

    void endsWith(PutResult result) {
        excuseFailedRead();
        if (answer == null) {
            answer = mismatch; // Such a read says as much as a refusal.
        }
        requireAnswered();
        if (result == null) {
            throw Violation.of("API", "put() returned null.");
        }
        if (result == PutResult.DONE && !hasWritten) {
            throw Violation.of("truth", "put() returned DONE, but none of its attempts wrote the value.");
        }
        if (result == PutResult.MAYBE && answer.written()) {
            throw Violation.of("truth", "put() returned MAYBE instead of DONE, although the write succeeded.");
        }
        if (result == PutResult.MAYBE && !isInDoubt) {
            throw Violation.of(
                    "truth", "put() returned MAYBE, although none of its attempts ended with UNKNOWN or without a"
                            + " reply.");
        }
        isCalledRefused = result == PutResult.REFUSED;
        requireRefusalHolds();
    }

    /** A result that happens to be true is still wrong if the same replies could have hidden the opposite outcome. */
    void requireNoGuess(PutResult result) {
        if (command instanceof Put put && isInDoubt && !answer.written() && result != PutResult.MAYBE) {
            Versioned<String> current = answer.current();
            boolean hasRivalWon = current.version() == put.version() + 1 && !current.value().equals(put.value());
            if (!hasRivalWon) {
                throw Violation.of("truth", FixedText.of("put() returned ", result.name(),
                        " instead of MAYBE. The write was refused after UNKNOWN or a timeout, and the replies do not"
                                + " show whether that earlier attempt takes effect.")).about(put.key());
            }
        }
    }

    /** Also asked when the run is over: a try may arrive after its operation has ended. */
    void requireRefusalHolds() {
        if (isCalledRefused && hasWritten) {
            throw Violation.of("truth", "put() returned REFUSED, but one of its attempts wrote the value.");
        }
    }

    private void requireAnswered() {
        if (answer == null) {
            throw Violation.of("tries", "get() or put() returned before any server had replied DONE.");
        }
        if (Conventions.exceeds(world.nowMillis() - idleSinceMillis, 0, TOLERATED_NEEDLESS_PAUSE_MILLIS)) {
            throw Violation.of("pause", "The clerk paused after a server had replied DONE. It must return at once.");
        }
    }
}
