package dev.assay.labs.keyvalue.testbed;

import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a store, a clerk, a lock or a session is most likely to go wrong. */
public enum Situation implements DangerousSituation {
    @When("A key is used again after thousands of other keys")
    CROWDED_STORE,
    @When("A command arrives again after thousands of other clients")
    CROWDED_TABLE,
    @When("A call is answered after more than 1,000 failures in a row")
    LONG_OUTAGE,
    @When("A clerk is cut off for a second while it reads a key that has changed since its last read")
    OUTDATED_READER,
    @When("A write is refused because its own earlier attempt took effect")
    REFUSED_BY_ITSELF,
    @When("A write times out without effect, and its retry is refused")
    REFUSED_AFTER_LOSS,
    @When("A write takes effect after its retry was refused")
    WRITE_AFTER_REFUSAL,
    @When(
            value = "A rival asks for the lock during the write that acquires it",
            crossedWith = {LOST_REQUEST, LOST_REPLY, SLOW})
    CONTESTED_ACQUIRE,
    @When(
            value = "A rival asks for the lock during the write that releases it",
            crossedWith = {LOST_REQUEST, LOST_REPLY, SLOW})
    CONTESTED_RELEASE,
    @When("A client loses the race for a free lock more than 100 times in a row")
    MANY_LOST_RACES,
    @When("A waiting client finds the same holder after a day")
    OLD_HOLDER,
    @When("A command arrives after a later one of its session")
    OVERTAKEN_COMMAND
}
