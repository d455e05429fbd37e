package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.shards.Configuration;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Which configurations were asked for and which were published, and the rules about both. */
final class ConfigurationHistory {
    /** A call of {@code initialize} or {@code change}. */
    static final class Proposal {
        private final Configuration next;
        private boolean mayBeRefused;

        private Proposal(Configuration next) {
            this.next = next;
        }
    }

    private final List<Configuration> published = new ArrayList<>();
    /** Those that have not returned. That of a controller that has died never does. */
    private final List<Proposal> open = new ArrayList<>();

    private int arrivals;
    private int arrivalsWhenSettled = -1;

    /** A call of a controller arrives at the store or at a group. */
    void callArrives() {
        arrivals++;
    }

    int arrivals() {
        return arrivals;
    }

    /** A controller that worked alone has left the service settled. */
    void settled() {
        arrivalsWhenSettled = arrivals;
    }

    /** Whether no controller's call has arrived since then, so that no change can be unfinished. */
    boolean isAtRest() {
        return arrivalsWhenSettled == arrivals;
    }

    /** The number of the published configuration; 0 if there is none. */
    int number() {
        return published.size();
    }

    Configuration latest() {
        Require.that("publish", !published.isEmpty(), "initialize() returned without publishing a configuration.");
        return published.getLast();
    }

    Proposal begin(Configuration next) {
        Proposal proposal = new Proposal(next);
        proposal.mayBeRefused = !follows(next) || !open.isEmpty();
        open.forEach(other -> other.mayBeRefused = true);
        Situation.RIVAL_CHANGE.reachedIf(!open.isEmpty());
        open.add(proposal);
        return proposal;
    }

    void end(Proposal proposal, boolean isAccepted) {
        open.remove(proposal);
        if (isAccepted && !published.contains(proposal.next)) {
            throw Violation.of(
                    "change",
                    "A controller reported success, but its configuration had not been published.",
                    (proposal.next.number() == 1 ? "A controller reported success" : "change() returned true")
                            + ", but its configuration " + proposal.next.text() + " has not been published.");
        }
        if (!isAccepted && !proposal.mayBeRefused) {
            throw Violation.of(
                    "change",
                    "A change returned false, although its number followed the published one and no other change was"
                            + " unfinished.",
                    "The change to configuration " + proposal.next.number() + " returned false, although its number"
                            + " follows the published one and no other change is unfinished.");
        }
    }

    /** Whether a configuration with a higher number has been published. */
    boolean isOutdated(long number) {
        return number < published.size();
    }

    private boolean follows(Configuration next) {
        return next.number() == published.size() + 1L;
    }

    /** Whether a change that can be under way gives a shard a new owner. */
    boolean mayMove(int shard) {
        return published.isEmpty()
                || open.stream().anyMatch(one -> follows(one.next) && one.next.owner(shard) != latest().owner(shard));
    }

    /** Another text is written under {@link Configuration#KEY}; gives the configuration that it stands for. */
    Configuration publish(String text) {
        Configuration next = Stream.concat(open.stream().map(one -> one.next), published.stream())
                .filter(known -> known.text().equals(text))
                .findFirst()
                .orElseThrow(() -> Violation.of(
                        "publish",
                        "A controller published a configuration that no running change had asked for. It may belong"
                                + " to a change that had already returned false.",
                        "A controller published \"" + text + "\", but no running change() asked for that"
                                + " configuration. A change that has returned false must have no further effect."));
        if (!follows(next)) {
            throw Violation.of(
                    "number",
                    "A configuration was published whose number does not follow the published one.",
                    "A controller published configuration " + next.number() + ", but the next number must be "
                            + (published.size() + 1) + ".");
        }
        published.add(next);
        Situation.LARGE_NUMBER.reachedIf(next.number() > 128);
        return next;
    }

    /** Requires that an answer was the published configuration at some time since another one was. */
    void requirePublishedSince(Configuration before, Configuration answer) {
        if (!published.contains(answer) || answer.number() < before.number()) {
            throw Violation.of(
                    "query",
                    "query() returned a configuration that was not the published one at any moment of the call.",
                    "query() returned " + answer + ", which was not the published configuration at"
                            + " any moment of the call.");
        }
    }
}
