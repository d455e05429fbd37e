package dev.assay.labs.raftkv.testbed;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a replicated store is likely to go wrong. The graded tests must reach each of them. */
public enum Situation implements DangerousSituation {
    @When("An entry of a later leader is committed at a server where requests wait")
    FOREIGN_ENTRY,
    @When("An entry of an earlier leader is committed at a server where requests wait")
    INHERITED_ENTRY,
    @When("A snapshot is restored at a server where requests wait")
    SNAPSHOT_OVER_REQUESTS,
    @When("A server takes a snapshot while requests wait there")
    COMPACTION_WITH_REQUESTS,
    @When("A leader steps down while requests wait")
    DEPOSED_WITH_REQUESTS,
    @When("A server crashes while requests wait there")
    CRASH_WITH_REQUESTS,
    @When("A command is executed after the reply UNKNOWN")
    EXECUTED_AFTER_UNKNOWN,
    @When("A server leads again, and has been given no entry since it stepped down")
    LEADS_AGAIN_AT_ONCE,
    @When("A server becomes the leader, and has not taken a snapshot since it restored one")
    LEADS_FROM_SNAPSHOT,
    @When("More than a thousand requests wait at once")
    THOUSAND_WAITING,
    @When("A command is answered while only a bare majority is connected")
    BARE_MAJORITY,
    @When("A machine restores more than a thousand keys")
    LARGE_SNAPSHOT,
    @When("The only server that a clerk could not reach becomes the leader")
    ABSENT_SERVER_LEADS,
    @When("An operation of a clerk needs more than a thousand rounds")
    THOUSAND_ROUNDS,
    @When("A write is refused because an earlier attempt has written it")
    REFUSED_AFTER_OWN_WRITE,
    @When("An attempt is executed after its operation has been answered")
    LATE_ATTEMPT
}
