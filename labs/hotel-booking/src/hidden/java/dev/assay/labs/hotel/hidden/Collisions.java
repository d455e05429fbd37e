package dev.assay.labs.hotel.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Holds that meet crashes, cancellations, maintenance and each other, at every moment. */
@Part(id = "B", title = "Holds under contention")
final class Collisions {
    private static final LocalDate FIRST = Scenes.day(3);

    // ------------------------------------------------------------------------------------------------------- B5

    @Test
    @Check(
            id = "B5",
            title = "A process crashes during a hold",
            points = 3,
            hint = "Write the nights, the reservation and its due row in one transaction.",
            hintFor = "I1",
            keeps = "a process that dies at every moment of a hold, with clients that ask again and with clients that"
                    + " give up")
    void crash(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean insists : new boolean[] {true, false}) {
                Scenes.everyCrash(schedule, trigger -> crash(solution, schedule, trigger, insists));
            }
        });
    }

    private static void crash(HotelSolution solution, Schedule schedule, Trigger trigger, boolean insists) {
        Hotel hotel = Scenes.hotel(solution, schedule, trigger, 0, 2).open().tick(false);
        HoldRequest stay = Hotel.stay("r1", FIRST, 3, 2);
        trigger.arm();
        Request<HoldReply> once = hotel.hold(0, stay);
        hotel.world().runUntil(() -> once.state() != Request.State.RUNNING, 60_000);
        trigger.disarm();
        hotel.tick(true);
        if (insists) {
            HoldReply reply = hotel.answer("hold", hotel.insist(0, server -> hotel.hold(server, stay)));
            Require.that(
                    "hold",
                    reply instanceof HoldReply.Held,
                    "A client repeated its hold request after a crash and was not told Held, although enough rooms were"
                            + " free.",
                    "A hold that is repeated after a crash must return Held, but returned " + reply + ".");
        }
        hotel.runFor(80_000);
        for (int i = 0; i < 3; i++) {
            Require.that(
                    "I1",
                    hotel.night(FIRST.plusDays(i)).reserved() == 0,
                    "Rooms were still reserved long after the end of a hold whose request was interrupted by a crash.",
                    "Long after the end of a hold, " + hotel.night(FIRST.plusDays(i)).reserved() + " rooms are still"
                            + " reserved for " + FIRST.plusDays(i) + ".");
        }
        hotel.requireRest();
    }

    // ------------------------------------------------------------------------------------------------------- B6

    @Test
    @Check(
            id = "B6",
            title = "One guest releases the last rooms while another takes them",
            points = 2,
            hint = "Releasing rooms writes the same rows as holding them. Change each night by the rooms of the"
                    + " reservation, in the transaction that changes the reservation, and lock the night or compare"
                    + " its version.",
            hintFor = "I1",
            keeps = "every moment at which a hold and a cancellation can meet; the others meet by chance")
    void lastRooms(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> lastRooms(solution, schedule));
    }

    private static void lastRooms(HotelSolution solution, Schedule schedule) {
        HoldRequest first = Hotel.stay("r1", FIRST, 2, 2);
        HoldRequest second = Hotel.stay("r2", FIRST.plusDays(1), 2, 2);
        HoldRequest other = Hotel.stay("r3", FIRST, 2, 1);
        for (HoldRequest taker : List.of(second, other)) {
            Scenes.everyPause(
                    schedule,
                    Scenes.PAUSE_MILLIS,
                    hotel -> hotel.cancel(1, "r1"),
                    trigger -> stage(solution, schedule, trigger, first),
                    stage -> {
                        stage.play(hotel -> hotel.hold(0, taker));
                        stage.hotel().runFor(5_000);
                        finish(stage.hotel(), taker);
                    });
            Scenes.everyPause(
                    schedule,
                    Scenes.PAUSE_MILLIS,
                    hotel -> hotel.hold(1, taker),
                    trigger -> stage(solution, schedule, trigger, first),
                    stage -> {
                        stage.play(hotel -> hotel.cancel(0, "r1"));
                        stage.hotel().runFor(5_000);
                        finish(stage.hotel(), taker);
                    });
        }
    }

    /** Three rooms, and who has been there before. */
    private static Hotel stage(HotelSolution solution, Schedule schedule, Trigger trigger, HoldRequest before) {
        return stage(solution, schedule, trigger, before, 0);
    }

    private static Hotel stage(
            HotelSolution solution, Schedule schedule, Trigger trigger, HoldRequest before, int overbookBp) {
        Hotel hotel = Scenes.hotel(solution, schedule, trigger, overbookBp, 3).open().tick(false);
        hotel.answer(hotel.hold(1, before));
        return hotel;
    }

    private static void finish(Hotel hotel, HoldRequest taker) {
        hotel.answer(hotel.cancel(1, "r1"));
        HoldReply reply = hotel.answer(hotel.hold(1, taker));
        Require.that(
                "hold",
                reply instanceof HoldReply.Held,
                "A guest was refused after a concurrent cancellation had freed the rooms.",
                "All rooms were released, so hold must return Held, but it returned " + reply + ".");
        Require.matches(
                "cancel",
                "After a cancel() that ran concurrently with other guests' holds, the reservation was not CANCELED.",
                "The status of a guest who canceled",
                Status.CANCELED,
                hotel.reservation("r1").status());
    }

    // ------------------------------------------------------------------------------------------------------- B7

    @Test
    @Check(
            id = "B7",
            title = "Rooms are closed for maintenance while guests book them",
            points = 2,
            hint = "Set the total even if more rooms are reserved, and return max(0, reserved - capacity), where the"
                    + " capacity includes overbooking. Lock the night or compare its version.",
            hintFor = "adjust")
    void maintenance(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> maintenance(solution, schedule));
    }

    private static void maintenance(HotelSolution solution, Schedule schedule) {
        HoldRequest before = Hotel.stay("r1", FIRST, 2, 2);
        HoldRequest taker = Hotel.stay("r2", FIRST, 3, 1);
        for (int newTotal : new int[] {1, 2, 5}) {
            Scenes.everyPause(
                    schedule,
                    Scenes.PAUSE_MILLIS,
                    hotel -> hotel.hold(1, taker),
                    trigger -> stage(solution, schedule, trigger, before, 5_000),
                    stage -> {
                        Request<OptionalInt> adjust = stage.play(hotel -> adjust(hotel, 0, newTotal));
                        adjusted(stage.hotel(), newTotal, stage.hotel().answer(adjust));
                    });
            Scenes.everyPause(
                    schedule,
                    Scenes.PAUSE_MILLIS,
                    hotel -> adjust(hotel, 1, newTotal),
                    trigger -> stage(solution, schedule, trigger, before, 5_000),
                    stage -> {
                        HoldReply reply = stage.hotel().answer(stage.play(hotel -> hotel.hold(0, taker)));
                        Require.that(
                                "hold",
                                reply instanceof HoldReply.Held || newTotal < 2,
                                "A guest was refused during an adjust, although rooms were free both before and after"
                                        + " it.",
                                "A guest is told " + reply + " although rooms are free before and after.");
                        stage.hotel().runFor(5_000);
                        adjusted(stage.hotel(), newTotal, stage.hotel().answer(adjust(stage.hotel(), 1, newTotal)));
                    });
        }
    }

    private static Request<OptionalInt> adjust(Hotel hotel, int server, int newTotal) {
        return hotel.server(server).request("adjust", service -> service.adjust(1, 1, FIRST.plusDays(1), newTotal));
    }

    private static void adjusted(Hotel hotel, int newTotal, OptionalInt answer) {
        hotel.runFor(5_000);
        NightRow night = hotel.night(FIRST.plusDays(1));
        Require.matches(
                "adjust",
                "After an adjust() that ran concurrently with a hold, the night did not have the total that adjust()"
                        + " had set.",
                "The total of a night after an adjust that ran concurrently with a hold",
                newTotal,
                night.total());
        long reservations = hotel.reservations().stream()
                .filter(row -> row.status() == Status.PENDING_HOLD)
                .mapToLong(row -> row.request().rooms())
                .sum();
        Require.that(
                "adjust",
                night.reserved() == reservations,
                "After an adjust that ran concurrently with a hold, the night's reserved count did not match its"
                        + " reservations.",
                "After adjust(), " + night.reserved() + " rooms are reserved, and"
                        + " reservations have " + reservations + ".");
        int above = answer.orElseThrow(
                () -> Violation.of("adjust", "adjust returned an empty result for a night that is on sale."));
        int heldBeforeTheChange = 2;
        long sure = Math.max(0, heldBeforeTheChange - hotel.witness().capacity(night));
        long most = Math.max(0, night.reserved() - hotel.witness().capacity(night));
        Require.that(
                "adjust",
                above >= sure && above <= most,
                "adjust returned the wrong number of rooms sold above the new capacity, which includes overbooking.",
                "adjust to " + newTotal + " rooms returned " + above + ", but the number of rooms reserved above the"
                        + " new capacity is " + most + ".");
        HoldReply next = hotel.answer(hotel.hold(0, Hotel.stay("r9", FIRST.plusDays(1), 1, 1)));
        boolean isFree = night.reserved() < hotel.witness().capacity(night);
        Require.that(
                "adjust",
                isFree == (next instanceof HoldReply.Held),
                "After an adjust, the answer to a new hold did not match the night's new capacity.",
                "After maintenance " + night.reserved() + " of " + hotel.witness().capacity(night)
                        + " rooms are reserved, and a guest is told " + next + ".");
    }

    // ------------------------------------------------------------------------------------------------------- B8

    @Test
    @Check(
            id = "B8",
            title = "Six guests cancel and six book the same nights",
            points = 1,
            schedules = 30)
    void comeAndGo(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("guests");
            Hotel hotel =
                    Scenes.hotel(solution, schedule, Faults.none(), 0, 8).open().tick(false);
            for (int i = 0; i < 6; i++) {
                hotel.answer(hotel.hold(
                        0, Hotel.stay("old" + i, FIRST.plusDays(random.nextInt(2)), 3 + random.nextInt(3), 1)));
            }
            List<Request<?>> requests = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                String old = "old" + i;
                HoldRequest stay = Hotel.stay("new" + i, FIRST.plusDays(random.nextInt(2)), 3 + random.nextInt(3), 1);
                int server = i % 2;
                hotel.world().after(random.nextInt(10), () -> requests.add(hotel.cancel(server, old)));
                hotel.world().after(random.nextInt(10), () -> requests.add(hotel.hold(1 - server, stay)));
            }
            hotel.runFor(20);
            hotel.world()
                    .runUntil(
                            () -> requests.stream().allMatch(request -> request.state() != Request.State.RUNNING),
                            120_000);
            requests.forEach(Hotel::requireNotAborted);
            requests.forEach(hotel::answer);
            long held = requests.stream()
                    .filter(request -> request.result() instanceof HoldReply.Held)
                    .count();
            Require.that(
                    "hold",
                    held >= 2,
                    "While other guests were canceling, fewer new guests got a room than there were rooms free from the"
                            + " start.",
                    "Eight rooms, six of them taken, and six new guests: " + held + " got a room.");
            for (int i = 0; i < 6; i++) {
                Require.matches(
                        "cancel",
                        "After a cancel() that ran concurrently with other guests' holds, the reservation was not"
                                + " CANCELED.",
                        "The status of a guest who canceled",
                        Status.CANCELED,
                        hotel.reservation("old" + i).status());
            }
        });
    }

    @Test
    @Check(
            id = "B12",
            title = "Rooms are counted correctly in races with two pauses or failures",
            points = 4,
            schedules = 0,
            keeps = "two disturbances in one race for rooms")
    @AlsoRuns(stress = "Races#rooms", schedules = 90, submitted = "booking")
    @AlsoRuns(stress = "Races#expiry", schedules = 50, submitted = "booking")
    void races() {}
}
