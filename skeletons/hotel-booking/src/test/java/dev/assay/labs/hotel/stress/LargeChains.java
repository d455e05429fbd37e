package dev.assay.labs.hotel.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.labs.hotel.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SwitchedFaults;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** More room types, nights, guests and unfinished payments than fit on one page. */
@Part(id = Part.STRESS, title = "Stress")
final class LargeChains {
    @Test
    @Check(id = "X11", title = "Large inventories, long stays and a rush for one night")
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(part = "B", others = true)
    void inventory(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("sizes");
            roll(schedule, open(solution, schedule, 1), 1_002 + random.nextInt(20));
            Hotel hotel = open(solution, schedule, 730);
            FrontDesk desk = roll(schedule, hotel, 1);
            hotel.answer(desk.hold(0, Hotel.stay("long", Hotel.TODAY.plusDays(300), 101 + random.nextInt(30), 2)));
            hotel.answer(desk.cancel(1, "long"));
            IntStream.range(0, Draw.oneOf(random, 24, 56))
                    .mapToObj(i -> desk.hold(i % 2, Hotel.stay("r" + i, Hotel.TODAY, 1, 1)))
                    .toList()
                    .forEach(hotel::answer);
            hotel.runFor(0);
        });
    }

    private static Hotel open(HotelSolution solution, Schedule schedule, int windowDays) {
        World world = new World(RandomChain.setup(solution, schedule));
        HotelConfig config = new HotelConfig(0, 900_000, 0, 130, windowDays);
        return new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                .open()
                .tick(false);
    }

    /** Runs the daily job on an inventory in which one night of the window exists already. */
    private static FrontDesk roll(Schedule schedule, Hotel hotel, int types) {
        for (int type = 0; type < types; type++) {
            hotel.store()
                    .seed(
                            Schema.ROOM_TYPES,
                            Schema.roomTypeId(1 + type / 7, 1 + type % 7),
                            new RoomTypeRow(46, 100 + type));
        }
        hotel.sell(
                1,
                1,
                Hotel.TODAY.plusDays(
                        schedule.stream("night").nextInt(hotel.config().windowDays())),
                1,
                9,
                77);
        FrontDesk desk = new FrontDesk(hotel);
        WorkloadPart.run("A", () -> {
            Situation.LARGE_ROLL.reachedIf(hotel.answer(desk.roll(0, Hotel.TODAY)) > 1_000);
            if (types == 1) {
                hotel.answer(desk.roll(1, Hotel.TODAY.plusDays(3)));
            }
            hotel.runFor(0);
        });
        return desk;
    }

    @Test
    @Check(id = "X12", title = "Many payments with similar ids during an outage of the provider")
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "status"})
    @GradedIn(part = "C", rules = "expiry")
    @GradedIn(part = "D", others = true)
    void backlog(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("guests");
            SwitchedFaults outage =
                    new SwitchedFaults(call -> call.port().equals("psp") ? new Fault.Refused() : Faults.NONE);
            World world = new World(RandomChain.setup(solution, schedule).withFaults(outage));
            LocalDate night = Hotel.TODAY.plusDays(9);
            Hotel hotel = new Hotel(
                            solution,
                            solution.stays(),
                            world,
                            schedule,
                            new HotelConfig(0, 61_000, 0, 30, 12),
                            new CardBank())
                    .sell(1, 1, night, 1, 200, 10_050);
            hotel.boot("a");
            FrontDesk desk = new FrontDesk(hotel);
            List<String> similar = similarIds();
            List<String> ids = new ArrayList<>(similar);
            if (schedule.includes("many")) {
                IntStream.range(0, 100 + random.nextInt(25)).forEach(i -> ids.add("r" + i));
            }
            for (String id : ids) {
                hotel.answer(desk.hold(0, new HoldRequest(id, "Guest", 1, 1, night, night.plusDays(1), 1)));
                if (similar.contains(id) || !id.endsWith("1")) {
                    desk.pay(0, id, RandomChain.card(random));
                }
            }
            hotel.runFor(59_000);
            hotel.tick(true).runFor(12_001);
            hotel.reservations().forEach(hotel::requireSwept);
            Situation.PAYMENT_BACKLOG.reachedIf(hotel.reservations().stream()
                            .filter(row -> row.status() == Status.PENDING_PAYMENT)
                            .count()
                    > 100);
            outage.switchOff();
            desk.settle();
            outage.switchOn();
            similar.forEach(id -> desk.cancel(0, id));
            hotel.runFor(1_000);
            outage.switchOff();
            desk.settle();
            similar.forEach(id -> desk.readBack(0, id));
        });
    }

    /** Valid ids that collide in a key that is shortened, hashed, normalized or joined carelessly. */
    private static List<String> similarIds() {
        String stem = "x".repeat(HoldRequest.MOST_ID - 2);
        return Stream.concat(
                        Stream.of(
                                "Ra",
                                stem + "1",
                                stem + "2",
                                "1" + stem,
                                "2" + stem,
                                "Ra-capture",
                                "capture-Ra",
                                "Ra-refund",
                                "refund-Ra"),
                        Draw.confusables("Ra", "-").stream().filter(id -> id.matches("[A-Za-z0-9-]+")))
                .toList();
    }
}
