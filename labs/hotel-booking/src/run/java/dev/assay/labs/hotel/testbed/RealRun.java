package dev.assay.labs.hotel.testbed;

import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.BookingService;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelPorts;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.runner.Backend;
import dev.assay.runner.Deployment;
import dev.assay.runner.Environment;
import dev.assay.runner.Host;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCaller;
import dev.assay.runner.http.HttpEndpoint;
import dev.assay.runner.http.HttpReply;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Two instances of the booking service on PostgreSQL. Hotel 1 has one room type, with ten rooms. */
public final class RealRun implements Deployment<HotelSolution> {
    static final int OVERBOOK_BP = 1_000;
    static final int WINDOW_DAYS = 365;

    private static final RoomTypeRow ROOMS = new RoomTypeRow(10, 12_000);
    private static final long TICK_MILLIS = 2_000;

    record Pay(String reservationId, String cardToken) {}

    record Paid(PayReply result) {}

    record Cancel(String reservationId) {}

    private record Adjust(long hotelId, long roomTypeId, LocalDate night, int newTotal) {}

    static LocalDate today(Environment environment) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(environment.time().now()), ZoneOffset.UTC);
    }

    @Override
    public List<String> processes() {
        return List.of("a", "b");
    }

    @Override
    public Set<Backend> backends() {
        return Set.of(Backend.POSTGRES, Backend.PAYMENTS);
    }

    @Override
    public void prepare(Environment environment) {
        LocalDate today = today(environment);
        try (Tx tx = environment.store().begin()) {
            tx.insert(Schema.ROOM_TYPES, Schema.roomTypeId(1, 1), ROOMS);
            for (int day = 0; day < WINDOW_DAYS; day++) {
                NightRow night = new NightRow(ROOMS.rooms(), 0, ROOMS.rateCents());
                tx.insert(Schema.INVENTORY, Schema.nightId(1, 1, today.plusDays(day)), night);
            }
            tx.commit();
        }
    }

    @Override
    public void start(HotelSolution solution, Host host) throws IOException {
        long holdMillis = host.isUnderLoad() ? 5_000 : 120_000;
        HotelConfig config = new HotelConfig(OVERBOOK_BP, holdMillis, 86_400_000, 30, WINDOW_DAYS);
        BookingService service = solution.booking(
                new HotelPorts(host.store(), host.psp(), host.time(), host.ids(), config), solution.stays());
        host.start(service, TICK_MILLIS);
        new HttpEndpoint(host)
                .post("/hold", call -> HttpReply.json(service.hold(call.json(HoldRequest.class))))
                .post("/pay", call -> {
                    Pay pay = call.json(Pay.class);
                    return HttpReply.json(new Paid(service.pay(pay.reservationId(), pay.cardToken())));
                })
                .post(
                        "/cancel",
                        call -> HttpReply.json(
                                service.cancel(call.json(Cancel.class).reservationId())))
                .get(
                        "/status",
                        call -> service.status(call.parameter("reservationId"))
                                .map(status -> HttpReply.json(Map.of("status", status)))
                                .orElse(HttpReply.error(404, "there is no such reservation")))
                .post("/adjust", call -> {
                    Adjust change = call.json(Adjust.class);
                    return service
                            .adjust(change.hotelId(), change.roomTypeId(), change.night(), change.newTotal())
                            .stream()
                            .mapToObj(oversold -> HttpReply.json(Map.of("oversold", oversold)))
                            .findFirst()
                            .orElse(HttpReply.error(404, "this night is not on sale"));
                })
                .start();
    }

    @Override
    public List<String> examples(Environment environment) {
        LocalDate checkIn = today(environment).plusDays(7);
        String hold = "\"guest\":\"student-1\",\"hotelId\":1,\"roomTypeId\":1,\"rooms\":1,"
                + "\"checkIn\":\"%s\",\"checkOut\":\"%s\"".formatted(checkIn, checkIn.plusDays(2));
        String post = "curl %s -d '{\"reservationId\":\"r1\"%s}'";
        return List.of(
                post.formatted(HttpCaller.url(environment, 0, "/hold"), "," + hold),
                post.formatted(HttpCaller.url(environment, 1, "/pay"), ",\"cardToken\":\"tok_visa\""),
                "curl '%s'".formatted(HttpCaller.url(environment, 0, "/status?reservationId=r1")),
                post.formatted(HttpCaller.url(environment, 1, "/cancel"), ""));
    }

    @Override
    public Workload workload(Environment environment) {
        return new RealLoad(environment);
    }
}
