package dev.assay.labs.music.testbed;

import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;
import dev.assay.simulator.service.World;

/** The situations in which a solution is likely to go wrong, and which the graded tests must reach. */
public enum Situation implements DangerousSituation {
    @When(
            value = "A worker reads an upload",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    SOURCE_READ,
    @When(
            value = "A worker stores a segment",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SEGMENT_PUT,
    @When(
            value = "A worker stores an HLS playlist",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    PLAYLIST_PUT,
    @When(
            value = "A worker reads a song's row",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    SONG_READ,
    @When(
            value = "A worker writes a song's row",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    SONG_WRITE,
    @When("An older revision becomes ready during the job of a bad upload")
    ROW_CHANGES_UNDER_BAD_JOB,
    @When("A newer revision is uploaded during a job")
    UPLOAD_DURING_JOB,
    @When("Seventy fetches of a player fail in a row")
    FETCH_STREAK,
    @When("The listener seeks while the player waits after a failure")
    SEEK_DURING_BACKOFF,
    @When("The listener seeks while an abandoned fetch is being replaced")
    SEEK_DURING_REPLACEMENT,
    @When("The replacement of an abandoned fetch fails")
    REPLACEMENT_FAILS,
    @When("The listener seeks back after the last segment was appended")
    SEEK_AFTER_LAST_FETCH,
    @When("A path is put again into a cache without room")
    FULL_CACHE_REPLACES,
    @When("A request with an invalid cookie arrives during a fetch of its path")
    REFUSED_DURING_FETCH,
    @When("A cookie that was accepted has expired")
    USED_COOKIE_EXPIRES,
    @When("An expired body is evicted while it is being fetched")
    EVICTED_DURING_FETCH,
    @When("A body becomes too stale during a fetch that fails")
    TOO_STALE_DURING_FETCH,
    @When("A body with a max-age of 0 replaces an expired entry")
    STALE_FROM_SHIELD,
    @When("A request joins a fetch that fails")
    FAILURE_SHARED,
    @When(
            value = "A playlist is created",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    FIRST_EDIT,
    @When(
            value = "A playlist is replaced",
            crossedWith = {
                CallOutcome.REFUSED,
                CallOutcome.LOST_REQUEST,
                CallOutcome.LOST_REPLY,
                CallOutcome.LATE_EFFECT,
                CallOutcome.SLOW,
                CallOutcome.CRASH
            })
    LATER_EDIT,
    @When(
            value = "The primary is read",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    PRIMARY_READ,
    @When(
            value = "A replica is read",
            crossedWith = {CallOutcome.REFUSED, CallOutcome.LOST_REQUEST, CallOutcome.SLOW})
    REPLICA_READ,
    @When("The oldest of fifty remembered edits is sent again")
    OLDEST_EDIT_REPEATED,
    @When("An edit has the id of an applied edit of another playlist")
    EDIT_ID_SHARED,
    @When("A search returns songs beyond its hundredth match")
    DEEP_PAGE;

    /** Reports the situations that the port calls of workers and playlist services show. */
    public static void watch(World world) {
        world.onCall((call, outcome) -> {
            String operation = call.operation();
            boolean reads = operation.startsWith("get ");
            Situation situation = switch (call.port()) {
                case "blobs" -> reads ? SOURCE_READ : operation.contains(".ts") ? SEGMENT_PUT : PLAYLIST_PUT;
                case "catalog" -> reads ? SONG_READ : SONG_WRITE;
                case "primary" -> reads ? PRIMARY_READ : operation.startsWith("insert ") ? FIRST_EDIT : LATER_EDIT;
                default -> REPLICA_READ;
            };
            situation.reached(outcome);
        });
    }
}
