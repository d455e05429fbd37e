package dev.assay.labs.raftlog.testbed;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a Raft server is likely to stall or to lose an entry. */
public enum Situation implements DangerousSituation {
    @When("A follower receives entries that conflict with its own")
    CONFLICT,
    @When("A follower crashes while it lacks entries that its leader has discarded")
    CRASH_BEFORE_SNAPSHOT,
    @When("A leader compacts its log again while a follower still needs its snapshot")
    NEWER_SNAPSHOT,
    @When("A leader sends a snapshot that it received from another leader")
    RELAYED_SNAPSHOT,
    @When("Entries of an earlier term arrive while their sender leads again")
    OLD_ENTRIES,
    @When("A snapshot of an earlier term reaches a follower that needs it, while its sender leads again")
    OLD_SNAPSHOT,
    @When("A leader receives an acknowledgement of an earlier term")
    OLD_ACKNOWLEDGEMENT,
    @When("A leader stays in office while a follower is silent for half a minute")
    LONG_OUTAGE,
    @When("A bare majority needs a member that lacks committed entries")
    NEEDED_STRAGGLER,
    @When("A follower has to catch up without a new command")
    IDLE_CATCH_UP,
    @When("A follower lacks more than 1,000 entries")
    LONG_BACKLOG
}
