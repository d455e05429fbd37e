package dev.assay.labs.paxos;

/**
 * Identifies one attempt to lead. Ballots are ordered by round, and by server within a round, so two servers never
 * need to use the same one. Traces show round 3 of server 1 as {@code 3.1}.
 *
 * @param round a number that the server raises for a new attempt, at least 0
 * @param server the id of the server that makes the attempt
 */
public record Ballot(long round, int server) implements Comparable<Ballot> {
    /** What a new disk has promised. It is lower than the ballot of any server, and nobody may vote in it. */
    public static final Ballot NONE = new Ballot(0, -1);

    @Override
    public int compareTo(Ballot other) {
        return round == other.round ? Integer.compare(server, other.server) : Long.compare(round, other.round);
    }

    @Override
    public String toString() {
        return equals(NONE) ? "none" : round + "." + server;
    }
}
