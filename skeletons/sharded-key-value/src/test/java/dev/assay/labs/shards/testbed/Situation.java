package dev.assay.labs.shards.testbed;

import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LATE_EFFECT;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.REFUSED;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;
import dev.assay.simulator.service.PortCall;

/** The dangerous situations that grading must reach. */
public enum Situation implements DangerousSituation {
    @When(
            value = "A controller freezes a shard",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    FREEZE,
    @When(
            value = "A controller installs a shard",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    INSTALL,
    @When(
            value = "A controller deletes a shard",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    DELETE,
    @When(
            value = "A controller writes to the store",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    STORE_WRITE,
    @When(
            value = "A clerk writes a key",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW})
    PUT,
    @When("A write to the store ends with MAYBE")
    STORE_MAYBE,
    @When("A change begins while another one has not returned")
    RIVAL_CHANGE,
    @When("An Install arrives after a later configuration has been published")
    STALE_INSTALL,
    @When("A shard with more than 1,000 keys moves")
    LARGE_SHARD,
    @When("A configuration with a number above 128 is published")
    LARGE_NUMBER,
    @When("A controller that has missed a change recovers an unfinished one")
    OUTDATED_RECOVERY,
    @When("A group answers after 100 failed attempts in a row")
    LONG_OUTAGE,
    @When("A group serves a clerk whose previous attempt it answered with NotHere")
    SHARD_RETURNS,
    @When("A write is refused after an attempt with an unknown outcome")
    REFUSED_IN_DOUBT;

    /** Reports the situation of a call that has a fault. */
    static void report(PortCall call, CallOutcome outcome) {
        if (outcome == CallOutcome.ANSWERED) {
            return;
        }
        switch (call.operation().substring(0, call.operation().indexOf(' '))) {
            case "freeze" -> FREEZE.reached(outcome);
            case "install" -> INSTALL.reached(outcome);
            case "delete" -> DELETE.reached(outcome);
            case "put" -> (call.port().equals(ConfigurationStore.NAME) ? STORE_WRITE : PUT).reached(outcome);
            default -> {}
        }
    }
}
