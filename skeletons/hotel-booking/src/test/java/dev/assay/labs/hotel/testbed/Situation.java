package dev.assay.labs.hotel.testbed;

import static dev.assay.simulator.CallOutcome.ANSWERED;
import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LATE_EFFECT;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.REFUSED;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.DangerousSituation;

/** The dangerous situations that follow from the contract, which the graded workloads must reach. */
public enum Situation implements DangerousSituation {
    @When(
            value = "A card is authorized",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    AUTHORIZE,
    @When(
            value = "A payment is captured",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    CAPTURE,
    @When(
            value = "A payment is voided",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    VOID,
    @When(
            value = "A payment is refunded",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    REFUND,
    @When(
            value = "A provider call is repeated after its key has expired",
            crossedWith = {ANSWERED, REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT})
    EXPIRED_KEY,
    @When(
            value = "An old payment is looked up",
            crossedWith = {ANSWERED, REFUSED, LOST_REQUEST})
    FIND,
    @When("The provider fails 64 calls in a row")
    FAILURE_STREAK,
    @When(
            value = "A transaction commits while several requests are in flight",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    COMMIT_WITH_RIVAL,
    @When(
            value = "A transaction commits while a hold is overdue",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    COMMIT_AT_EXPIRY,
    @When(
            value = "The daily job creates a night",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    NEW_NIGHT,
    @When("A request arrives while one of the same kind and id is in flight")
    DUPLICATE_IN_FLIGHT,
    @When("An instance answers a request differently after a change on another instance")
    STALE_ANSWER,
    @When("A different request uses a known reservation id")
    REUSED_ID,
    @When("A hold takes the last room while another request is in flight")
    LAST_ROOM,
    @When("Rooms are released on a night that is sold above its capacity")
    RELEASE_ABOVE_CAPACITY,
    @When("A hold or the start of its payment is committed after the hold's end")
    COMMIT_AFTER_END,
    @When("A hold expires while the provider is failing")
    EXPIRY_DURING_OUTAGE,
    @When("A reservation is canceled in time while its payment is only authorized")
    FREE_CANCEL_BEFORE_CAPTURE,
    @When("A reservation is canceled too late while its payment is only authorized")
    LATE_CANCEL_BEFORE_CAPTURE,
    @When("The free period ends while a cancellation is in flight")
    CANCEL_ACROSS_DEADLINE,
    @When("More than 100 reservations with similar ids wait for the provider")
    PAYMENT_BACKLOG,
    @When("The daily job creates more than 1,000 nights")
    LARGE_ROLL,
    @When("A search is repeated after a change to one of its nights")
    REPEATED_SEARCH
}
