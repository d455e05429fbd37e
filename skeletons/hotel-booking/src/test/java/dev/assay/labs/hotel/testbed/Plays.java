package dev.assay.labs.hotel.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** For {@code assay explore}: one room for one night, and two guests who ask different instances. */
public final class Plays implements Playground<HotelSolution> {
    private static final LocalDate NIGHT = Hotel.TODAY.plusDays(3);
    private static final List<String> GUESTS = List.of("ann", "bob");

    @Override
    public void open(HotelSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        HotelConfig config = new HotelConfig(0, 60_000, 86_400_000, 30, 10);
        Hotel hotel = new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                .sell(1, 1, NIGHT, 1, 1, 10_000)
                .open();
        FrontDesk desk = new FrontDesk(hotel);
        for (String guest : GUESTS) {
            int server = GUESTS.indexOf(guest);
            BooleanSupplier isUp = hotel.server(server)::isUp;
            clients.request(guest + " holds", isUp, () -> desk.hold(server, Hotel.stay(guest, NIGHT, 1, 1)));
            clients.request(guest + " pays", isUp, () -> desk.pay(server, guest, "visa"));
            clients.request(guest + " cancels", isUp, () -> desk.cancel(server, guest));
            clients.request(guest + " pays with a declined card", isUp, () ->
                    desk.pay(server, guest, CardBank.DECLINED));
            clients.request(guest + " pays and the capture is refused", isUp, () ->
                    desk.pay(server, guest, CardBank.REFUSED));
        }
        clients.request("the room closes", hotel.server(0)::isUp, () -> desk.adjust(0, 1, 1, NIGHT, 0));
        clients.request("the room opens", hotel.server(1)::isUp, () -> desk.adjust(1, 1, 1, NIGHT, 1));
        clients.check("rooms and money are right", desk::settle);
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "a", "booking service",
                "b", "booking service",
                "ann holds", "ann reserves the room at a",
                "bob holds", "bob reserves the room at b");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("last-room", "Two guests want the last room", """
                        # One room is left. Ann sends her request to instance a.
                        ask ann holds
                        # Instance a has found the room free, and is about to commit.
                        until a store tx commit
                        # It pauses there, as in a long garbage collection.
                        hold a
                        # Bob sends his request to instance b.
                        ask bob holds
                        # Nothing is committed yet. What does b read, and what does it wait for?
                        run 100
                        # Instance a commits: the room is Ann's.
                        pass a
                        # Instance b continues. It must notice that the night has changed.
                        run 500
                        """),
                new PreparedPlay("dies-paying", "The process crashes after the card is authorized", """
                        # Ann asks for the room.
                        ask ann holds
                        # It is held for a minute.
                        run 200
                        # She pays.
                        ask ann pays
                        # Instance a is about to call the provider. What has it recorded?
                        until a psp
                        # The provider authorizes the card, and instance a crashes before it gets the response.
                        die-after a psp
                        # An instance must finish the payment, without a second authorization.
                        check rooms and money are right
                        """),
                new PreparedPlay("unknown-commit", "The reply to a commit is lost", """
                        # Ann asks for the room.
                        ask ann holds
                        # Instance a is about to commit.
                        until a store tx commit
                        # The store has committed, and instance a does not know.
                        lose-answer a store tx commit
                        # Ann retries with the same id.
                        ask ann holds
                        # The room is taken, but by her: she must not be told that it is sold out.
                        run 500
                        """));
    }
}
