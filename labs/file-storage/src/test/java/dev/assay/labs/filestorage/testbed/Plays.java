package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: two devices that share a file, and synchronise when they are told to. */
public final class Plays implements Playground<FileStorageSolution> {
    @Override
    public void open(FileStorageSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        List<String> names = List.of("laptop", "phone");
        Household household = new Household(solution, solution, world, schedule, names, Latency.millis(1, 20));
        for (int d = 0; d < names.size(); d++) {
            world.show("files of " + names.get(d), household.device(d).folder()::tree);
        }
        household.offer(clients, List.of("a.txt"), schedule.stream("users"));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "laptop", "sync client",
                "phone", "sync client",
                "service0", "file service",
                "service1", "file service");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("conflict", "Two devices edit one file", """
                        # A file is saved on the laptop.
                        ask laptop edits
                        # The same file is saved with different text on the phone.
                        ask phone edits
                        # The laptop begins to synchronise.
                        ask laptop syncs
                        # Its chunks are uploaded.
                        until laptop remote commit
                        # It pauses before its commit.
                        hold laptop
                        # The phone is faster.
                        ask phone syncs
                        # Its text is version 1.
                        run 1000
                        # The laptop commits on a base version that is out of date.
                        pass laptop
                        # Neither text may be lost: one becomes a conflict copy.
                        check both have the same files
                        """),
                new PreparedPlay("dies-committing", "A device crashes before it learns the result of its commit", """
                        # A file is saved on the laptop.
                        ask laptop edits
                        # The laptop begins to synchronise.
                        ask laptop syncs
                        # Its chunks are uploaded.
                        until laptop remote commit
                        # The service has the new version, and the laptop's disk does not say so.
                        die-after laptop
                        # The laptop must not mistake its own edit for a conflict.
                        check both have the same files
                        """));
    }
}
