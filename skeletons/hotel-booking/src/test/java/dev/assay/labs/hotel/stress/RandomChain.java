package dev.assay.labs.hotel.stress;

import dev.assay.exam.Require;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Bank;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.time.LocalDate;

/** A hotel chain with random settings and two room types, and random valid requests to it. */
final class RandomChain {
    private static final String ID_CHARACTERS = "abzABZ019-";
    private static final long HOUR_MILLIS = 3_600_000;

    final Hotel hotel;
    final FrontDesk desk;
    private final long[] hotelIds = new long[2];
    private final long[] typeIds = new long[2];
    private final int days;
    private final int maxTotal;

    /**
     * Opens the instances a and b.
     *
     * @param days how many nights from tomorrow on are on sale, except for one gap
     * @param maxRooms the highest total of a night
     * @param usesLimits whether ids and totals may be at the ends of their ranges
     */
    RandomChain(HotelSolution solution, World.Setup setup, Bank bank, int days, int maxRooms, boolean usesLimits) {
        RandomStream random = setup.schedule().stream("chain");
        // Free cancellation ends on the half hour. A run that does not seek that moment stays well clear of it.
        HotelConfig config = new HotelConfig(
                Draw.oneOf(random, 0, 5_000, random.nextInt(5_001)),
                Draw.oneOf(random, 20_000L, 60_000L, random.nextLong(3_000, 90_000)),
                random.nextInt(72) * HOUR_MILLIS + HOUR_MILLIS / 2,
                Draw.oneOf(random, 2, 5, 14, 30, 40),
                1 + random.nextInt(14));
        this.days = days;
        hotel = new Hotel(solution, solution.stays(), new World(setup), setup.schedule(), config, bank);
        hotelIds[0] = Draw.oneOf(random, 0L, 1L, Draw.scaled(random, 0, Long.MAX_VALUE - 1));
        typeIds[0] = Draw.oneOf(random, 0L, 2L, Draw.scaled(random, 0, Long.MAX_VALUE - 1));
        boolean isOrdinary = !usesLimits && setup.schedule().isRevised("ordinary arguments");
        if (isOrdinary) {
            hotelIds[0] = 2 + hotelIds[0] % 5_000;
            typeIds[0] = 2 + typeIds[0] % 1_000;
        }
        maxTotal = isOrdinary ? 1_000 : 1_000_000_000;
        boolean isSameHotel = random.chance(500);
        hotelIds[1] = hotelIds[0] + (isSameHotel ? 0 : 1);
        typeIds[1] = typeIds[0] + (isSameHotel ? 1 : 0);
        for (int type = 0; type < 2; type++) {
            hotel.store()
                    .seed(
                            Schema.ROOM_TYPES,
                            Schema.roomTypeId(hotelIds[type], typeIds[type]),
                            new RoomTypeRow(random.nextInt(maxRooms), 1 + random.nextInt(90_000)));
            int gap = type == 0 ? 0 : 1 + random.nextInt(Math.min(days, 6));
            for (int day = 1; day <= days; day++) {
                if (day != gap) {
                    hotel.sell(
                            hotelIds[type],
                            typeIds[type],
                            Hotel.TODAY.plusDays(day),
                            1,
                            maxRooms - random.nextInt(maxRooms / 2 + 1),
                            Draw.scaled(random, 1, 10_000_000_000L));
                }
            }
        }
        hotel.open();
        desk = new FrontDesk(hotel);
    }

    static World.Setup setup(HotelSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName());
    }

    /** A request with an id that no other number gives. Most are for the first room type and the first few nights. */
    HoldRequest stay(RandomStream random, int number, int maxRooms) {
        String id = "r" + number;
        if (random.chance(200)) {
            id += "-" + Draw.text(random, ID_CHARACTERS, Draw.oneOf(random, 3, HoldRequest.MOST_ID - id.length() - 1));
        }
        int type = random.chance(800) ? 0 : 1;
        LocalDate checkIn = Hotel.TODAY.plusDays(1 + random.nextInt(3));
        int nights = Draw.scaled(random, 1, Math.min(days - 2, hotel.config().maxNights()));
        return new HoldRequest(
                id,
                "Guest " + number,
                hotelIds[type],
                typeIds[type],
                checkIn,
                checkIn.plusDays(nights),
                Draw.scaled(random, 1, maxRooms));
    }

    /** A valid request with the same id that differs in one field. */
    static HoldRequest namesake(RandomStream random, HoldRequest stay) {
        int field = random.nextInt(5);
        int shift = field == 3 ? 1 : 0;
        return new HoldRequest(
                stay.reservationId(),
                field == 0 ? stay.guest() + " junior" : stay.guest(),
                field == 1 ? stay.hotelId() ^ 1 : stay.hotelId(),
                field == 2 ? stay.roomTypeId() ^ 1 : stay.roomTypeId(),
                stay.checkIn().plusDays(shift),
                stay.checkOut().plusDays(shift),
                field == 4 ? stay.rooms() % HoldRequest.MOST_ROOMS + 1 : stay.rooms());
    }

    static String card(RandomStream random) {
        return Draw.oneOf(random, "visa", "visa", "visa", "mastercard", CardBank.DECLINED, CardBank.REFUSED);
    }

    /** Changes the total of one of the first nights, which may not be on sale. */
    Request<?> adjust(RandomStream random, int server, int maxRooms) {
        int type = random.chance(800) ? 0 : 1;
        int total = Draw.oneOf(random, 0, 1, random.nextInt(maxRooms + 1), 2 * maxRooms, maxTotal);
        return desk.adjust(server, hotelIds[type], typeIds[type], Hotel.TODAY.plusDays(random.nextInt(5)), total);
    }

    /** Runs the daily job and requires that it reports what it created. Nothing else may be running. */
    void rollAlone(int server, LocalDate today) {
        int before = hotel.store().rows(Schema.INVENTORY).size();
        int reported = hotel.answer(desk.roll(server, today));
        Require.matches(
                "roll",
                "roll() did not return the number of nights that it had created.",
                "The count that roll returned",
                hotel.store().rows(Schema.INVENTORY).size() - before,
                reported);
    }

    static Request<Boolean> tick(Hotel hotel, int server) {
        return hotel.server(server).request("tick", service -> {
            service.tick();
            return true;
        });
    }

    /** Waits until the hotel is at rest and every hold has ended, and checks rooms and money. */
    void finish() {
        desk.settle();
        long lastEnd = hotel.reservations().stream()
                .filter(row -> row.status() == Status.PENDING_HOLD)
                .mapToLong(ReservationRow::expiresAt)
                .max()
                .orElse(0);
        hotel.runFor(Math.max(0, lastEnd + 10_001 - hotel.now()));
        hotel.requireRest();
    }
}
