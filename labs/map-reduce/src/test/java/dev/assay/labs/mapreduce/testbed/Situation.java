package dev.assay.labs.mapreduce.testbed;

import static dev.assay.simulator.CallOutcome.ANSWERED;
import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LATE_EFFECT;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.REFUSED;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;
import dev.assay.simulator.service.PortCall;

/** The situations in which a job is most likely to stall or to compute a wrong result. */
public enum Situation implements DangerousSituation {
    @When("A map is reported with other files after a reduce was handed out")
    RIVAL_REPORT,
    @When("A task is first reported after more than 1,000 attempts of the job")
    MANY_ATTEMPTS,
    @When("A task is first reported a day after its latest attempt")
    ANCIENT_REPORT,
    @When("A task is handed out again in the first millisecond in which it is due")
    JUST_DUE,
    @When("A reduce gets the files of more than 128 maps")
    MANY_MAPS,
    @When("A key has thousands of values")
    HOT_KEY,
    @When("A worker gets a task after three minutes of waiting or of failed calls")
    LONG_IDLE,
    @When("A worker finds that another attempt has created its output")
    OUTPUT_EXISTS,
    @When(
            value = "A worker asks for a task",
            crossedWith = {ANSWERED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, REFUSED, SLOW, CRASH})
    REQUEST,
    @When(
            value = "A worker reports an attempt",
            crossedWith = {ANSWERED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, REFUSED, SLOW, CRASH})
    REPORT,
    @When(
            value = "A worker renames a file",
            crossedWith = {ANSWERED, SLOW, CRASH})
    RENAME;

    static void observe(PortCall call, CallOutcome outcome) {
        if (Trouble.canBeLost(call)) {
            (call.operation().equals("next") ? REQUEST : REPORT).reached(outcome);
        } else if (call.operation().startsWith("rename ")) {
            RENAME.reached(outcome);
        }
    }
}
