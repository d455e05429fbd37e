package dev.assay.labs.adclick.testbed;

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
            value = "A worker opens its partition while another one runs",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    OPEN,
    @When(
            value = "A worker commits while another one runs",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    COMMIT,
    @When(
            value = "A worker asks for the outcome of a commit",
            crossedWith = {REFUSED, LOST_REQUEST, SLOW, CRASH})
    COMMITTED,
    @When(
            value = "A worker saves a checkpoint while another one runs",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    SAVE,
    @When(
            value = "A worker loads a checkpoint right after a save",
            crossedWith = {REFUSED, LOST_REQUEST, SLOW, CRASH})
    RELOAD,
    @When("A worker reads records that the log has dropped")
    TRIMMED_READ,
    @When("The newest owner reads dropped records while the newest checkpoint is behind the committed offset")
    TRIMMED_BEHIND_COMMIT,
    @When("One commit has more than 1,000 results")
    LARGE_COMMIT,
    @When("One kind of call by a worker fails 64 times in a row")
    WORKER_STREAK,
    @When(
            value = "A writer writes while its partition has a second writer",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    WRITE,
    @When("One kind of call by a writer fails 64 times in a row")
    WRITER_STREAK,
    @When("A lower tier follows a higher one in the results")
    LOWER_TIER,
    @When("A writer finds a backlog of more than 1,000 results")
    WRITER_BACKLOG,
    @When(
            value = "A click is appended while another request is in flight",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, CRASH})
    APPEND,
    @When(
            value = "The cache is called while another request is in flight",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, CRASH})
    CACHE,
    @When("Every attempt to append a click fails")
    UNTRACKED,
    @When("A token is used again after it has expired")
    EXPIRED_TOKEN,
    @When("The first record after a restart from a snapshot is a duplicate")
    DUPLICATE_AFTER_RESTORE,
    @When("An impression is counted again after its horizon")
    COUNTED_AGAIN,
    @When("A duplicate follows more than 10,000 other impressions")
    DISTANT_DUPLICATE,
    @When("A cube repeats a query after another cube has written to the table")
    SHARED_TABLE,
    @When("One result completes more than 100 top lists")
    REDUCER_BACKLOG
}
