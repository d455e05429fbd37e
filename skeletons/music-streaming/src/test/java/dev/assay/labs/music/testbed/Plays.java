package dev.assay.labs.music.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** For {@code assay explore}: two workers that publish songs from one queue. */
public final class Plays implements Playground<MusicSolution> {
    @Override
    public void open(MusicSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        Studio studio = new Studio(solution, solution.hlsWriter(), world);
        studio.worker("w0");
        studio.worker("w1");
        Map<TranscodeJob, SongStatus> jobs = new LinkedHashMap<>();
        BiConsumer<String, SongStatus> upload = (sound, due) -> {
            TranscodeJob job = studio.uploaded("s" + (jobs.size() + 1), 1, sound);
            jobs.put(job, due);
            studio.queue().add(job);
        };
        clients.request("upload a song", () -> upload.accept("la la ", SongStatus.READY));
        clients.request("upload noise", () -> upload.accept(Studio.NOISE, SongStatus.FAILED));
        clients.request(
                "repeat the last job",
                () -> !jobs.isEmpty(),
                () -> studio.queue().add(List.copyOf(jobs.keySet()).getLast()));
        clients.check("every song is published", () -> {
            world.runUntil(() -> studio.queue().size() == 0, 120_000);
            jobs.forEach((job, due) ->
                    Require.matches(
                            "published",
                            "After all jobs were handled, handle() had not left a valid song READY or an"
                                    + " invalid one FAILED.",
                            "The song's status",
                            due,
                            studio.song(job.songId()).status()));
        });
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("w0", "worker", "w1", "worker");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("dies-publishing", "A worker dies with half of a song stored", """
                        # A song is uploaded, and its job is in the queue.
                        ask upload a song
                        # A worker has taken the job, and begins to store what it has encoded.
                        until * blobs putIfAbsent
                        # It dies. The catalogue must not lead listeners to this song yet.
                        die-after * blobs putIfAbsent
                        # Nobody has acknowledged the job, so after 30 s it comes again.
                        check every song is published
                        """),
                new PreparedPlay("slow-worker", "Two workers do the same job", """
                        # A song is uploaded, and its job is in the queue.
                        ask upload a song
                        # A worker has taken the job.
                        until * blobs putIfAbsent
                        # It stands still, for longer than the queue waits.
                        hold * blobs putIfAbsent
                        # The other one gets the same job, and publishes the song.
                        until * queue ack
                        # The first one goes on as if nothing had happened.
                        release * blobs putIfAbsent
                        # What it writes must not harm a song that is being played.
                        run 400
                        """));
    }
}
