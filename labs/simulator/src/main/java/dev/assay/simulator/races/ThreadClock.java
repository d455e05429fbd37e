package dev.assay.simulator.races;

import java.util.List;

/** A thread as the detector sees it. */
public final class ThreadClock {
    /** For messages. */
    public String name = "main";

    /** Replaced and never changed, because accesses keep it. */
    public List<HeldLock> held = List.of();

    final int slot;
    final VectorClock clock = new VectorClock();
    int lastAccessTime;

    ThreadClock(int slot) {
        this.slot = slot;
    }

    int time() {
        return clock.get(slot);
    }

    boolean knows(Access access) {
        return access.time() <= clock.get(access.slot());
    }

    void releaseTo(VectorClock target) {
        target.join(clock);
        clock.set(slot, time() + 1);
    }

    /** What was released to the object happens before this thread's next action. */
    public void acquire(Shadow shadow) {
        clock.join(shadow.released);
    }

    /** All that this thread has done happens before whatever follows a later {@link #acquire}. */
    public void release(Shadow shadow) {
        releaseTo(shadow.released);
    }

    /** This thread has seen that another one has ended. */
    public void join(ThreadClock ended) {
        clock.join(ended.clock);
    }
}
