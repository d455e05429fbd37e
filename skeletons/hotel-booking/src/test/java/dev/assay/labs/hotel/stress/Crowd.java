package dev.assay.labs.hotel.stress;

import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Request;

/** Guests who hold, pay, cancel and repeat themselves at random times, and staff who adjust and roll meanwhile. */
final class Crowd {
    private static final int MAX_ROOMS = 3;

    private final RandomChain chain;
    private final Schedule schedule;
    private final Client client;
    private final RandomStream interference;
    private HoldRequest latest;

    /** A crowd whose clients send a request at most {@code maxTries} times. */
    Crowd(RandomChain chain, Schedule schedule, int maxTries) {
        this.chain = chain;
        this.schedule = schedule;
        this.client = new Client(chain.hotel.world(), maxTries, 1_500);
        this.interference = schedule.stream("interference");
        this.latest = chain.stay(interference, 99, MAX_ROOMS);
    }

    /**
     * Schedules the requests of guests who arrive within {@code spreadMillis}.
     *
     * @return virtual milliseconds until the last request is sent
     */
    long arrive(int guests, int spreadMillis) {
        long last = 0;
        for (int guest = 0; guest < guests; guest++) {
            RandomStream random = schedule.stream("guest", guest);
            HoldRequest stay = chain.stay(random, guest, MAX_ROOMS);
            long arrival = Draw.scaled(random, 0, spreadMillis);
            long holdEnd = arrival + chain.hotel.config().holdMillis();
            long at = arrival;
            for (int step = 0; step < 6; step++) {
                RandomStream own = schedule.stream("request", guest, step);
                int kind = switch (step) {
                    case 0 -> 0;
                    case 1 -> Draw.oneOf(own, 0, 0, 0, 8, 9);
                    case 2 -> Draw.oneOf(own, 1, 1, 1, 1, 1, 3);
                    default -> own.nextInt(10);
                };
                if (schedule.choose(10, "request", guest, step) > 0) {
                    int server = own.nextInt(2);
                    chain.hotel.world().after(at, () -> send(stay, kind, server, own.nextBits()));
                    last = Math.max(last, at);
                }
                at += step == 0 ? random.nextInt(15) : gap(random, step, holdEnd - at);
            }
        }
        return last;
    }

    /** Mostly short enough to overlap the previous request, sometimes up to the end of the hold or of a lease. */
    private static long gap(RandomStream random, int step, long untilHoldEnd) {
        if (step == 1) {
            return random.chance(200) ? untilHoldEnd + random.nextLong(-300, 300) : random.nextLong(100, 1_500);
        }
        return random.nextLong(0, Draw.oneOf(random, 20, 150, 150, 2_000, 25_000));
    }

    /** A retry is the same request, sent to the other instance. */
    private void send(HoldRequest stay, int kind, int firstServer, long seed) {
        latest = stay;
        int[] server = {firstServer};
        client.ask(() -> request(stay, kind, server[0]++ % 2, RandomStream.of(seed, "arguments")));
    }

    /** Begins a request that is likely to touch the same rows as the latest one, or a tick. */
    Request<?> interfere() {
        int server = interference.nextInt(2);
        return interference.chance(200)
                ? RandomChain.tick(chain.hotel, server)
                : request(latest, interference.nextInt(9), server, interference);
    }

    private Request<?> request(HoldRequest stay, int kind, int server, RandomStream random) {
        FrontDesk desk = chain.desk;
        return switch (kind) {
            case 0 -> desk.hold(server, stay);
            case 1, 2 -> desk.pay(server, stay.reservationId(), RandomChain.card(random));
            case 3, 4, 5, 6 -> desk.cancel(server, stay.reservationId());
            case 7 -> desk.status(server, stay.reservationId());
            case 8 -> chain.adjust(random, server, 2 * MAX_ROOMS);
            default ->
                random.chance(500)
                        ? desk.roll(server, Hotel.TODAY.plusDays(random.nextInt(2)))
                        : desk.hold(server, RandomChain.namesake(random, stay));
        };
    }
}
