package dev.assay.kit;

/**
 * A service that can be replicated (Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach",
 * 1990). It is deterministic: machines that get the same commands in the same order give the same answers.
 *
 * @param <C> its commands
 * @param <A> its answers
 */
public interface StateMachine<C, A> {
    /**
     * Executes one command. An equal command that comes later is executed again.
     *
     * @return the answer, never null
     */
    A apply(C command);

    /**
     * Returns all state that later answers depend on, as a record that you define. It may hold primitives, strings,
     * enums, other records, and lists, sets and maps of these. Taking a snapshot changes nothing.
     */
    Record snapshot();

    /**
     * Replaces the whole state: nothing of the present one is left.
     *
     * @param snapshot a copy of what {@link #snapshot} returned, on this machine or on another one of the same class
     */
    void restore(Record snapshot);
}
