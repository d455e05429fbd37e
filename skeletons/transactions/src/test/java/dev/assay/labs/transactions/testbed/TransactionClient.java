package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Transaction;

/**
 * A client. It numbers its transactions and gives them to coordinators, which are named after it: {@code teller-1},
 * {@code teller-2} and so on. It keeps using one coordinator until that one crashes or is busy, or the client retries.
 */
public final class TransactionClient {
    private static final int NONE = -1;

    private final TransactionSystem system;
    private final String name;
    private CoordinatorProcess coordinator;
    private int coordinatorCount;
    private long number;
    /** The latest transaction, as an index into the history. */
    private int latest = NONE;
    /** The last execution of the latest transaction; null until it has one. */
    private Execution execution;

    TransactionClient(TransactionSystem system, String name) {
        this.system = system;
        this.name = name;
    }

    /**
     * Begins the client's next transaction. It runs when time passes.
     *
     * @throws IllegalStateException if the previous transaction has no answer yet
     */
    public Execution begin(Program program) {
        if (isWaiting()) {
            throw new IllegalStateException(name + " must get an answer before it begins another transaction");
        }
        Situation.NEXT_AFTER_OUTAGE.reachedIf(execution != null && execution.failedCalls() >= 100);
        execution = null;
        latest = system.history().begin(new Transaction(name, ++number, program));
        return coordinator != null && coordinator.isAvailable() ? submit() : retry();
    }

    /** Begins the next transaction, and lets time pass until it has ended. */
    public void run(Program program) {
        begin(program).await();
    }

    /** Gives the latest transaction to a new coordinator. Earlier coordinators keep running. */
    public Execution retry() {
        coordinator = new CoordinatorProcess(system, name + "-" + ++coordinatorCount);
        return submit();
    }

    /** Gives an available coordinator the latest transaction if it has no answer, and otherwise the next one. */
    Execution continueAt(CoordinatorProcess available, Program next) {
        coordinator = available;
        Situation.RETRY_AT_USED_COORDINATOR.reachedIf(
                isWaiting() && available.instance().calls() > 0);
        return isWaiting() ? submit() : begin(next);
    }

    /** Gets an answer from a new coordinator, if the latest transaction has none. */
    void retryIfWaiting() {
        if (isWaiting()) {
            retry().await();
        }
    }

    private Execution submit() {
        Transaction transaction = system.history().transaction(latest);
        execution = new Execution(
                system, coordinator.instance(), transaction, coordinator.begin(latest), execution != null);
        return system.track(execution);
    }

    /** Whether the latest transaction has no answer yet. */
    public boolean isWaiting() {
        return latest != NONE && !system.history().isAnswered(latest);
    }

    /** Leaves a gap of this size, 0 or more, before the number of the next transaction. */
    public void skipNumbers(long count) {
        number += count;
    }

    /** Gives the next transaction to the coordinator that another client has used last, if that one is available. */
    public void useCoordinatorOf(TransactionClient other) {
        coordinator = other.coordinator;
    }
}
