package dev.assay.labs.ratelimiter.testbed;

import static dev.assay.simulator.CallOutcome.ANSWERED;
import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a rate limiter is most likely to admit too much or to lock a caller out. */
public enum Situation implements DangerousSituation {
    @When("A limit of more than 100 is reached after earlier admissions have expired")
    LARGE_LIMIT_REACHED,
    @When("The clock steps back by more than two windows")
    FAR_STEP_BACK,
    @When("An exhausted key is used again while thousands of others are active")
    CROWDED_KEY,
    @When("A key returns just after thousands have become idle")
    MASS_EXPIRY,
    @When("A change of the rules gives the last request another rule")
    CHANGED_MATCH,
    @When("The cache has no rules yet, because its first load failed or was invalid")
    BAD_FIRST_LOAD,
    @When("The rule source answers after 70 failed loads in a row")
    LONG_RULE_OUTAGE,
    @When(
            value = "A shared fixed window is checked",
            crossedWith = {ANSWERED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    WINDOW_CHECK,
    @When(
            value = "A shared sliding log is checked",
            crossedWith = {ANSWERED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    LOG_CHECK,
    @When("A check starts in one window and reaches the store in a later one")
    CHECK_CROSSES_WINDOW,
    @When("A check starts while another for the same caller is in flight")
    RIVAL_CHECK,
    @When("The store answers after 20 timeouts in a row")
    LONG_STORE_OUTAGE,
    @When("A script runs twice, and the two runs return different results")
    SCRIPT_RERUN,
    @When("A region receives counts of the previous window")
    PREVIOUS_WINDOW,
    @When("A region receives counts that are at least four windows old")
    ANCIENT_WINDOW,
    @When("A region receives a count that is lower than one it knows")
    OVERTAKEN_COUNT,
    @When("A region rejects a key that it has never admitted in this window")
    ONLY_REMOTE_COUNTS,
    @When("A region reports more than 1,000 keys")
    LARGE_REPORT
}
