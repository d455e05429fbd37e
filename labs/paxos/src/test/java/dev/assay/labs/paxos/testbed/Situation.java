package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a Paxos server is likely to stall or to lose a command. */
public enum Situation implements DangerousSituation {
    @When("A slot gets votes for different commands")
    COMPETING_VOTES,
    @When("A server votes in a slot that all servers have applied")
    LATE_VOTE,
    @When("A bare majority has two members that believe that they lead")
    TWO_LEADERS,
    @When("A bare majority has promised the ballot of a server that is gone")
    ORPHANED_BALLOT,
    @When("A member of a bare majority has to catch up without a new command")
    IDLE_CATCH_UP,
    @When("Only a server that is gone has applied a chosen slot")
    LOST_DECISION,
    @When("A client of a bare majority waits for a command that was proposed before")
    RETRIED_COMMAND,
    @When("A leader's proposal stays open for half a minute")
    LONG_OUTAGE
}
