package dev.assay.labs.transactions.testbed;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;

/** The dangerous situations that grading must reach. Students design the protocol, so none depends on its messages. */
public enum Situation implements DangerousSituation {
    @When(
            value = "A coordinator calls a group",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    GROUP_CALL,
    @When(
            value = "A coordinator asks the directory",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    DIRECTORY_CALL,
    @When(
            value = "A coordinator makes a call for a transaction that another coordinator has begun",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REPLY, CallOutcome.SLOW, CallOutcome.CRASH})
    RETRY_CALL,
    @When("A coordinator ends a transaction that another coordinator has already answered")
    SUPERSEDED,
    @When("A client retries at a coordinator that has executed other transactions")
    RETRY_AT_USED_COORDINATOR,
    @When("A client begins a transaction after 100 calls of its previous one have failed")
    NEXT_AFTER_OUTAGE,
    @When("A call is refused after an earlier call of the same execution had an unknown outcome")
    REFUSED_IN_DOUBT,
    @When("A coordinator calls a group that has lost all its shards, and gets no answer")
    RETIRED_GROUP,
    @When("A shard returns to its first owner")
    SHARD_RETURNS,
    @When("A request is executed again after a shard has moved")
    DUPLICATE_AFTER_MOVE,
    @When("A client retries after 1,000 other clients have used its shards")
    RETRY_AFTER_CROWD
}
