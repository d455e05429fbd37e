package dev.assay.labs.raft.testbed;

import dev.assay.simulator.DangerousSituation;

/** The situations in which an election is likely to go wrong. The graded tests must reach each of them. */
public enum Situation implements DangerousSituation {
    @When("A follower that has voted receives a higher term")
    FOLLOWER_OUTDATED,
    @When("A candidate receives a higher term")
    CANDIDATE_OUTDATED,
    @When("A leader receives a higher term")
    LEADER_OUTDATED,
    @When("A candidate hears from the leader of its own term")
    CANDIDATE_BEATEN,
    @When("A candidate receives a vote of an earlier campaign")
    OLD_VOTE,
    @When("A vote of the current term arrives after the campaign has ended")
    LATE_VOTE,
    @When("A candidate receives the same vote twice")
    DUPLICATE_VOTE,
    @When("The candidate that has the vote repeats its request")
    REPEATED_REQUEST,
    @When("A rival asks for a vote that was cast before the latest boot")
    RIVAL_REQUEST,
    @When("A heartbeat of an older term reaches a candidate or a leader")
    STALE_LEADER,
    @When("A denied pre-vote carries a higher term")
    DENIED_PRE_VOTE,
    @When("A server crashes while it handles a message")
    CRASH_IN_HANDLER,
    @When("A server wins a second term without a restart in between")
    SECOND_VICTORY,
    @When("A follower does not answer its leader for ten seconds")
    LONG_SILENCE,
    @When("A message that must not arm the timer arrives just before it expires")
    BEFORE_TIMEOUT,
    @When("In a bare majority, one server has the higher term and another the better log")
    TERM_AGAINST_LOG
}
