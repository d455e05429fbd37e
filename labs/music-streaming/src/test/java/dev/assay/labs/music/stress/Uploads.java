package dev.assay.labs.music.stress;

import dev.assay.exam.Require;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.PublishWorker;
import dev.assay.labs.music.SongRow;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.labs.music.testbed.Situation;
import dev.assay.labs.music.testbed.Studio;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Uploads, and two long-lived workers. A job is delivered until it is acknowledged, and must be done by then. */
final class Uploads {
    private enum Source {
        GOOD,
        BAD,
        MISSING,
        LATE
    }

    final List<TranscodeJob> jobs = new ArrayList<>();
    private final World world;
    private final Studio studio;
    private final Map<TranscodeJob, Source> sources = new HashMap<>();
    private final List<Instance> machines;
    private final PublishWorker[] workers = new PublishWorker[2];
    private final Request<?>[] attempts = new Request<?>[2];
    private int unacknowledged;

    Uploads(MusicSolution solution, World world) {
        this.world = world;
        studio = new Studio(solution, solution.hlsWriter(), world);
        machines = List.of(world.instance("worker0"), world.instance("worker1"));
        for (int number : List.of(0, 1)) {
            workers[number] = studio.worker();
            machines.get(number).whenDead(() -> workers[number] = studio.worker());
        }
        Situation.watch(world);
    }

    /** Uploads the next revision, whose source is good in so many of a thousand draws. */
    TranscodeJob upload(RandomStream random, String song, int segments, int goodPermille) {
        Source source = random.chance(goodPermille) ? Source.GOOD : Draw.oneOf(random, Source.BAD, Source.MISSING);
        String sound = source == Source.GOOD
                ? "a ".repeat(segments - 1) + jobs.size()
                : source == Source.BAD ? Studio.NOISE : null;
        SongRow row = studio.song(song);
        long revision =
                row == null ? Draw.oneOf(random, 1, 1, 1, 200) : row.latestRevision() + Draw.oneOf(random, 1, 1, 9);
        if (row == null) {
            studio.uploaded(song, revision, sound);
        } else {
            world.await(studio.upload("uploader" + jobs.size(), song, revision, sound, false), 600_000);
        }
        jobs.add(new TranscodeJob(song, revision, "uploads/" + song + "/" + revision));
        sources.put(jobs.getLast(), source);
        return jobs.getLast();
    }

    /** Delivers a job again. A missing source may have appeared by now. */
    void redeliver(RandomStream random) {
        TranscodeJob job = Draw.from(random, jobs);
        if (sources.replace(job, Source.MISSING, Source.LATE)) {
            studio.blobs().seed(job.sourceKey(), "late".getBytes(StandardCharsets.UTF_8));
        }
        deliver(random.nextInt(2), job);
    }

    /** Queues a job for worker 0 or 1, and returns what that worker is doing now. */
    Request<?> deliver(int worker, TranscodeJob job) {
        unacknowledged++;
        attempt(worker, job);
        return attempts[worker];
    }

    private void attempt(int worker, TranscodeJob job) {
        if (attempts[worker] != null && attempts[worker].state() == Request.State.RUNNING) {
            world.after(100, () -> attempt(worker, job));
            return;
        }
        Source source = sources.get(job);
        SongRow before = studio.song(job.songId());
        Request<Boolean> attempt = machines.get(worker).begin("job " + job.songId() + " r" + job.revision(), () -> {
            workers[worker].handle(job);
            return true;
        });
        attempts[worker] = attempt;
        attempt.whenEnded(() -> world.after(0, () -> {
            SongRow row = studio.song(job.songId());
            Situation.UPLOAD_DURING_JOB.reachedIf(row.latestRevision() > before.latestRevision());
            Situation.ROW_CHANGES_UNDER_BAD_JOB.reachedIf(source == Source.BAD
                    && row.latestRevision() == job.revision()
                    && row.readyRevision() > before.readyRevision());
            check(job, attempt.isAnswered() && source == sources.get(job));
            if (attempt.isAnswered()) {
                unacknowledged--;
            } else {
                world.after(500, () -> attempt(worker, job));
            }
        }));
    }

    private void check(TranscodeJob job, boolean isAcknowledged) {
        SongRow row = studio.song(job.songId());
        if (row.readyRevision() > 0) {
            studio.requirePublished(job.songId(), row);
        }
        Source latest = sources.get(new TranscodeJob(
                job.songId(), row.latestRevision(), "uploads/" + job.songId() + "/" + row.latestRevision()));
        if (latest == Source.GOOD && row.status() == SongStatus.FAILED) {
            throw Violation.of(
                            "status",
                            "A song was marked FAILED although the source of its latest revision was good.",
                            "After " + job + " the row is " + row + ", but the latest revision has a good source.")
                    .about(job.songId())
                    .found(SongStatus.FAILED);
        }
        SongStatus due = latest == Source.GOOD || latest == Source.LATE ? SongStatus.READY : SongStatus.FAILED;
        if (isAcknowledged && row.latestRevision() == job.revision() && row.status() != due) {
            throw Violation.of(
                            "song",
                            due == SongStatus.READY
                                    ? "handle() acknowledged the latest revision, whose source is good, but the song was not READY."
                                    : "handle() acknowledged the latest revision, whose source is bad or missing, but the song was not FAILED.",
                            "handle() has acknowledged " + job + ", so the song must be " + due + ", but its row is "
                                    + row + ".")
                    .about(job.songId());
        }
    }

    /** Checks every song once the jobs are acknowledged, and again after all late effects. */
    void audit() {
        List<TranscodeJob> latest = jobs.stream()
                .filter(job -> job.revision() == studio.song(job.songId()).latestRevision())
                .toList();
        new FinalAudit(world::runFor)
                .requireProgress(() -> Require.that(
                        "ack",
                        world.runUntil(() -> unacknowledged == 0, 600_000),
                        "A job was never acknowledged, although all faults had ended."))
                .readBack(latest, job -> check(job, true))
                .runAfter(0, 60_000);
    }
}
