package dev.assay.labs.primarybackup.testbed;

import dev.assay.simulator.DangerousSituation;

/** The situations in which primary-backup replication is likely to go wrong. The graded tests must reach each. */
public enum Situation implements DangerousSituation {
    @When("A primary's older ping arrives after its acknowledgement")
    OLD_PING,
    @When("The view service is asked after primary and backup have been silent for 30 s")
    BOTH_SILENT,
    @When("A server pings again after 30 s of silence")
    SERVER_RETURNS,
    @When("A request reaches a primary that has missed its replacement")
    REQUEST_AT_OLD_PRIMARY,
    @When("A replaced primary gets a read right after a message from its former backup")
    READ_AFTER_LATE_MESSAGE,
    @When("A request reaches a backup that has missed a view")
    REQUEST_AT_OLD_BACKUP,
    @When("A request reaches the primary of an unacknowledged view with a backup")
    REQUEST_DURING_TRANSFER,
    @When("A server receives an older view than its own")
    OLD_VIEW,
    @When("A server misses a view, and then finds the same primary and backup")
    SAME_ROLES_AGAIN,
    @When("A request that one server has answered is retried at the primary that replaced it")
    RETRY_AT_SUCCESSOR,
    @When("A request is retried 30 s after it was first answered")
    LATE_RETRY,
    @When("A request is retried after a thousand others have been answered")
    RETRY_AFTER_CROWD,
    @When("Two appends with the same text are in progress")
    EQUAL_APPENDS,
    @When("A view is still unacknowledged after 30 s")
    LONG_TRANSFER,
    @When("A request is answered while an idle server is cut off")
    OUTSIDER_CUT_OFF,
    @When("A client learns of a view after missing the previous one")
    CLIENT_SKIPS_VIEWS,
    @When("A waiting client receives the reply to an earlier operation")
    OLD_REPLY
}
