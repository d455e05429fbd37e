package dev.assay.labs.filestorage.testbed;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;

/** The dangerous situations that follow from the contract, and that grading must reach. */
public enum Situation implements DangerousSituation {
    @When("An uploader repeats an upload that it gave up")
    UPLOAD_RESUMED,
    @When("An uploader needs a chunk that it sent before and that was collected since")
    CHUNK_SENT_AGAIN,
    @When(
            value = "The service inserts an upload",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW
            })
    OPEN,
    @When(
            value = "The service touches a chunk",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.LOST_REPLY, CallOutcome.SLOW})
    TOUCH,
    @When(
            value = "The service reads a share",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.LOST_REPLY, CallOutcome.SLOW})
    READ_SHARE,
    @When(
            value = "The service scans a journal",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.LOST_REPLY})
    READ_JOURNAL,
    @When(
            value = "The service writes a commit",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW
            })
    WRITE,
    @When("Two commits race to create the quota row of one owner in different namespaces")
    FIRST_COMMITS,
    @When("A rival starts while a request recovers from a failed call")
    RIVAL_AFTER_FAILURE,
    @When("A commit is repeated while its first try is in flight")
    SAME_OPERATION,
    @When("Two different commits race for one upload")
    SAME_UPLOAD,
    @When("An editor loses write access during a commit")
    ACCESS_LOST,
    @When("An upload is aborted during its commit")
    UPLOAD_ABORTED,
    @When("A commit that keeps the size of a file has a chunk that is not stored")
    SAME_SIZE_INCOMPLETE,
    @When("Journals of different owners with confusable names have entries and are read back")
    NEIGHBOUR,
    @When(
            value = "A device sends a commit",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SEND_COMMIT,
    @When(
            value = "A device repeats a commit that got no answer",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    REPEAT_COMMIT,
    @When(
            value = "A device downloads a chunk",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.DAMAGED,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    DOWNLOAD,
    @When(
            value = "A device replaces or deletes a file",
            crossedWith = {CallOutcome.SLOW, CallOutcome.CRASH})
    WRITE_FILE,
    @When(
            value = "A device writes a conflict copy",
            crossedWith = {CallOutcome.CRASH})
    WRITE_COPY,
    @When("A device is told that its upload has expired")
    EXPIRED,
    @When("A device is told that the quota is exceeded")
    OVER_QUOTA,
    @When("A device is told that it may not commit")
    DENIED,
    @When("A device is told that its base is out of date")
    CONFLICT,
    @When("A device asks for a chunk that was collected")
    CHUNK_GONE,
    @When("A device receives a full page of changes")
    JOURNAL_PAGE,
    @When("The engine of a disconnected agent keeps failing")
    FAILING_OFFLINE,
    @When(
            value = "The collector aborts an expired upload",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    ABORT,
    @When(
            value = "The collector reads a later page of a table or of the chunks",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    NEXT_PAGE,
    @When(
            value = "The collector deletes a chunk",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    DELETE,
    @When("An expired upload commits before the collector has aborted it")
    LATE_COMMIT
}
