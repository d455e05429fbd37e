package dev.assay.labs.music.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.SongRow;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.labs.music.Variant;
import dev.assay.labs.music.testbed.Studio;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Small examples of the rules for playlists and for the worker that publishes them. */
@Part(id = "P", title = "Public tests")
final class PublishingTest {
    @Test
    @Check(id = "P13", title = "A master playlist lists its variants by bandwidth")
    void master(MusicSolution solution) {
        Require.equal(
                "playlist",
                "The master playlist of two variants",
                """
                #EXTM3U
                #EXT-X-STREAM-INF:BANDWIDTH=64000,CODECS="mp4a.40.2"
                64k.m3u8
                #EXT-X-STREAM-INF:BANDWIDTH=128000,CODECS="mp4a.40.2"
                128k.m3u8
                """,
                solution.hlsWriter()
                        .master(List.of(
                                new Variant("128k.m3u8", 128_000, "mp4a.40.2"),
                                new Variant("64k.m3u8", 64_000, "mp4a.40.2"))));
    }

    @Test
    @Check(id = "P14", title = "A bad upload fails, and the previous revision stays playable")
    void badUpload(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            Studio studio = new Studio(solution, solution.hlsWriter(), world);
            TranscodeJob good = studio.uploaded("s1", 1, "la");
            studio.handle("w0", good);
            world.runToRest();
            studio.upload("w1", "s1", 2, Studio.NOISE, true);
            world.runToRest();
            SongRow failed = new SongRow(2, 1, SongStatus.FAILED, "hls/s1/r1/master.m3u8");
            Require.equal(
                    "song",
                    "The song's row after a good revision 1 and an invalid revision 2",
                    failed,
                    studio.song("s1"));
            studio.handle("w0", good);
            world.runToRest();
            Require.equal(
                    "song",
                    "The song's row after the job of revision 1 was delivered again",
                    failed,
                    studio.song("s1"));
        });
    }

    @Test
    @Check(id = "P15", title = "A new revision is uploaded while two workers publish the old one")
    void overtaken(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            Studio studio = new Studio(solution, solution.hlsWriter(), world);
            TranscodeJob job = studio.uploaded("s1", 1, "la la la la");
            studio.handle("w0", job);
            studio.handle("w1", job);
            world.runFor(10);
            studio.upload("uploader", "s1", 2, "la", false);
            world.runToRest();
            Require.equal(
                    "status",
                    "The status of a song whose latest revision is not published yet",
                    SongStatus.PROCESSING,
                    studio.song("s1").status());
            studio.handle("w0", new TranscodeJob("s1", 2, "uploads/s1/2"));
            world.runToRest();
            Require.equal(
                    "song",
                    "The song's row after the job of revision 2",
                    new SongRow(2, 2, SongStatus.READY, "hls/s1/r2/master.m3u8"),
                    studio.song("s1"));
        });
    }

    @Test
    @Check(id = "P25", title = "Another worker changes the row just before yours writes it")
    void refusedWrite(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            loseOneRace(solution, schedule, "la", SongStatus.READY);
            loseOneRace(solution, schedule, Studio.NOISE, SongStatus.FAILED);
        });
    }

    /** The worker w0 has revision 2. Its first write of the row waits while w1 runs the job of revision 1. */
    private static void loseOneRace(MusicSolution solution, Schedule schedule, String sound, SongStatus expected) {
        List<Fault> pending = new ArrayList<>();
        World world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withFaults(call -> {
                    boolean writesRow =
                            call.port().equals("catalog") && !call.operation().contains("get ");
                    boolean isOvertaken = writesRow && call.instance().equals("w0") && !pending.isEmpty();
                    return isOvertaken ? pending.removeFirst() : Faults.NONE;
                }));
        Studio studio = new Studio(solution, solution.hlsWriter(), world);
        TranscodeJob older = studio.uploaded("s1", 1, "la");
        studio.upload("uploader", "s1", 2, sound, false);
        world.runToRest();
        pending.add(new Fault.PauseFor(() -> studio.handle("w1", older), 500));
        studio.handle("w0", new TranscodeJob("s1", 2, "uploads/s1/2"));
        world.runToRest();
        Require.equal(
                "song",
                "The job of revision 1 ran just before the worker of revision 2 wrote the row. The song's final status",
                expected,
                studio.song("s1").status());
    }

    @Test
    @Check(id = "P27", title = "A job for a ready revision or an unknown song stores nothing")
    void needlessJobs(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            Studio studio = new Studio(solution, solution.hlsWriter(), world);
            TranscodeJob job = studio.uploaded("s1", 1, "la");
            world.await(studio.handle("w0", job), 60_000);
            int before = world.calls().size();
            world.await(studio.handle("w1", job), 60_000);
            world.await(studio.handle("w2", new TranscodeJob("unknown", 1, job.sourceKey())), 60_000);
            Require.that(
                    "late",
                    world.calls().stream()
                            .skip(before)
                            .noneMatch(call -> call.port().equals("blobs")
                                    && call.operation().startsWith("put")),
                    "handle() stored blobs for a revision that was ready, or for a song that is not in the catalogue.");
        });
    }

    private static World world(MusicSolution solution, Schedule schedule) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 5)));
    }
}
