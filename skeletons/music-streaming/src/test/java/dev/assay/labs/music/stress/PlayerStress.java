package dev.assay.labs.music.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.music.Abr;
import dev.assay.labs.music.AbrConfig;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.testbed.Collapse;
import dev.assay.labs.music.testbed.Device;
import dev.assay.labs.music.testbed.Listening;
import dev.assay.labs.music.testbed.Networks;
import dev.assay.labs.music.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Your player with random bit rates, and your choice of bit rates without your player. */
@Part(id = Part.STRESS, title = "Stress")
final class PlayerStress {
    @Test
    @Check(
            id = "X7",
            title = "A listener jumps and pauses while fetches fail, are missing or are abandoned",
            schedules = 40)
    void player(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PlayerWatch watch = new PlayerWatch(solution, schedule.stream("network"));
            Device device = watch.device().strict();
            if (schedule.choose(4, "late answers") == 0) {
                device.withoutLateAnswers();
            }
            long atMs = 0;
            for (int step = 0; step < 6; step++) {
                RandomStream random = schedule.stream("step", step);
                atMs += Draw.scaled(random, 20, 15_000);
                int kind = schedule.choose(3, "step", step);
                if (kind == 1) {
                    long segmentMs = watch.config().segmentMs();
                    long boundary = segmentMs * random.nextInt(device.segments() + 1);
                    long position = random.chance(50)
                            ? 3_600_000
                            : Math.max(0, boundary + Draw.oneOf(random, -1L, 0L, segmentMs / 2));
                    device.later(atMs, () -> device.seek(position));
                } else if (kind == 2) {
                    device.later(atMs, device::pause);
                    device.later(atMs + Draw.scaled(random, 20, 30_000), device::resume);
                }
            }
            device.listen(36_000_000);
            if (device.failure().isPresent()) {
                device.seek(0); // nothing may be fetched any more
                device.resume();
            } else {
                refused("A seek to a negative position", () -> device.seek(-1));
            }
        });
    }

    @Test
    @Check(
            id = "X8",
            title = "Bit rates are chosen for any set of renditions, and a collapsing network causes little silence",
            schedules = 6,
            hint = "Choose a large segment only with enough buffer, and abandon a fetch that will not arrive in time.",
            hintFor = "collapse")
    void bitRates(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("offer");
            List<Integer> kbps = List.of(32, 64, 96, 160, 320).subList(random.nextInt(5), 5);
            long segmentMs = Draw.scaled(random, 1_000, 10_000);
            AbrConfig offer = new AbrConfig(kbps, segmentMs, segmentMs * (1 + random.nextInt(8)));
            Abr abr = solution.abr(offer);
            abr.abandon(0, 1, 1, 1, 0);
            abr.onDownload(Draw.oneOf(random, 0, 1), 0);
            Listening.of(abr, offer, Networks.of(random.nextInt(Networks.FAMILIES.size()), random.nextBits()));
            refused("onDownload of negative bytes", () -> abr.onDownload(-1, 1));
            refused("onDownload of a negative time", () -> abr.onDownload(1, -1));
            refused("choose with a negative buffer", () -> abr.choose(-1, 0));
            refused("choose after an unknown rendition", () -> abr.choose(0, Draw.oneOf(random, -2, kbps.size())));
            refused(
                    "abandon of an unknown rendition",
                    () -> abr.abandon(Draw.oneOf(random, -1, kbps.size()), 0, 1, 1, 0));
            refused("abandon with bytesDone out of range", () -> abr.abandon(0, Draw.oneOf(random, -1, 2), 1, 1, 0));
            refused("abandon of a fetch of 0 bytes", () -> abr.abandon(0, 0, 0, 1, 0));
            refused("abandon after 0 ms", () -> abr.abandon(0, 0, 1, 0, 0));
            refused("abandon with a negative buffer", () -> abr.abandon(0, 0, 1, 1, -1));

            AbrConfig usual = new AbrConfig(List.of(64, 128, 320), 6_000, 30_000);
            int percent = Draw.oneOf(random, 10, 25, 50);
            long silenceMs = Collapse.longest(() -> solution.abr(usual), usual, percent);
            Require.that(
                    "collapse",
                    silenceMs <= 4_000,
                    "The network collapsed during a large segment, and the listener heard more than 4 s of silence.",
                    "The network collapsed after " + percent + " % of a large segment, and the listener heard "
                            + silenceMs + " ms of silence. The limit is 4,000 ms.");
        });
    }

    @Test
    @Check(
            id = "X15",
            title = "A listener seeks right after events and after the end, and an outage lasts minutes",
            schedules = 30)
    void restlessListener(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("listener");
            PlayerWatch watch = new PlayerWatch(solution, schedule.stream("network"));
            watch.failDuring(Draw.streak(random, 12, random.chance(150) ? 80 : 4));
            Device device = random.chance(250) ? watch.device().withoutLateAnswers() : watch.device();
            Runnable seek = () -> {
                int segment = random.nextInt(device.segments());
                device.seek(segment * watch.config().segmentMs() + random.nextLong(1, device.segmentMs(segment)));
            };
            int[] actionsLeft = {8};
            device.beforeEvent(_ -> {
                if (random.chance(150) && actionsLeft[0]-- > 0) {
                    long delayMs = Draw.oneOf(random, 0, 10, 300);
                    if (random.chance(600)) {
                        device.later(delayMs, seek);
                    } else {
                        device.later(delayMs, device::pause);
                        device.later(delayMs + Draw.oneOf(random, 10, 700, 20_000), device::resume);
                    }
                }
            });
            device.listen(36_000_000).keepListening(Draw.oneOf(random, 0, 1_000, 10_000), 36_000_000);
            Situation.SEEK_AFTER_LAST_FETCH.reachedIf(device.failure().isEmpty());
            seek.run();
            device.keepListening(10_000, 36_000_000);
        });
    }

    private static void refused(String call, Runnable action) {
        Require.refused(call, IllegalArgumentException.class, action);
    }
}
