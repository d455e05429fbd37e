package gateway.stress;

import static gateway.stress.History.onlyIf;
import static gateway.stress.Lists.with;
import static gateway.stress.Lists.without;

import java.util.List;

/** The sequential contract of a worker pool. Tasks are known by their names. */
record PoolModel(int workers, int capacity, List<String> queue, List<String> running, boolean isClosed) {
    PoolModel(int workers, int capacity) {
        this(workers, capacity, List.of(), List.of(), false);
    }

    List<PoolModel> offer(String task, boolean isAccepted) {
        boolean accepts = !isClosed && !isFull();
        return onlyIf(accepts == isAccepted, accepts ? changed(with(queue, task), running) : this);
    }

    List<PoolModel> cancel(String task, boolean isRemoved) {
        return onlyIf(queue.contains(task) == isRemoved, changed(without(queue, task), running));
    }

    List<PoolModel> take(String task) {
        return queue.indexOf(task) == 0 && running.size() < workers
                ? List.of(changed(without(queue, task), with(running, task)))
                : List.of();
    }

    List<PoolModel> finish(String task) {
        return onlyIf(running.contains(task), changed(queue, without(running, task)));
    }

    List<PoolModel> close() {
        return List.of(new PoolModel(workers, capacity, queue, running, true));
    }

    boolean isFull() {
        return queue.size() == capacity;
    }

    boolean isIdle() {
        return queue.isEmpty() && running.isEmpty();
    }

    boolean canStartTask() {
        return !queue.isEmpty() && running.size() < workers;
    }

    private PoolModel changed(List<String> newQueue, List<String> newRunning) {
        return new PoolModel(workers, capacity, newQueue, newRunning, isClosed);
    }

    @Override
    public String toString() {
        return "queued " + queue + ", running " + running + ", " + (isClosed ? "closed" : "not closed");
    }
}
