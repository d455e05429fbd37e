package dev.assay.labs.hotel.testbed;

import dev.assay.kit.port.Isolation;
import dev.assay.kit.port.Keys;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Statements;
import dev.assay.kit.port.Table;
import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.runner.Environment;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCaller;
import dev.assay.simulator.Violation;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/** Guests who compete for a few nights at a time, and who pay, repeat a payment, cancel or walk away. */
final class RealLoad implements Workload {
    /** The nights in demand move on by one day after this many requests, by when they are about sold out. */
    private static final int REQUESTS_PER_NIGHT = 15;
    /** Far enough ahead for every cancellation to be free. */
    private static final int FIRST_DAY = 5;

    private static final int DAYS = RealRun.WINDOW_DAYS - 15;

    /** The kind of a sealed reply. */
    private record Reply(String type) {}

    private final Environment environment;
    private final HttpCaller http;
    private final LocalDate today;
    /** Holds on which their guests have yet to act. */
    private final Queue<String> open = new ConcurrentLinkedQueue<>();

    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<String> cancelSent = ConcurrentHashMap.newKeySet();

    RealLoad(Environment environment) {
        this.environment = environment;
        this.http = new HttpCaller(environment);
        this.today = RealRun.today(environment);
    }

    @Override
    public int defaultRate() {
        return 60;
    }

    @Override
    public int clockSpeedWhileSettling() {
        return 10;
    }

    @Override
    public void send(int number) throws IOException, InterruptedException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int process = number % environment.processes().size();
        String id = random.nextBoolean() ? open.poll() : null;
        if (id == null) {
            hold(process, number);
            return;
        }
        if (random.nextInt(3) == 0) {
            open.add(id); // another request for it may race with this one
        }
        if (random.nextInt(4) == 0) {
            cancelSent.add(id);
            http.post(process, "/cancel", new RealRun.Cancel(id), Reply.class);
        } else {
            RealRun.Pay pay = new RealRun.Pay(id, random.nextInt(10) == 0 ? "tok_declined" : "tok_visa");
            if (http.post(process, "/pay", pay, RealRun.Paid.class).result() == PayReply.CONFIRMED) {
                confirmed.add(id);
            }
        }
    }

    private void hold(int process, int number) throws IOException, InterruptedException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String id = "load-" + number;
        LocalDate checkIn = today.plusDays(FIRST_DAY + (number / REQUESTS_PER_NIGHT + random.nextInt(2)) % DAYS);
        HoldRequest request = new HoldRequest(
                id, "guest of " + id, 1, 1, checkIn, checkIn.plusDays(random.nextInt(1, 4)), random.nextInt(1, 3));
        if (http.post(process, "/hold", request, Reply.class).type().equals("Held")) {
            held.add(id);
            if (random.nextInt(6) > 0) {
                open.add(id);
            }
        }
    }

    @Override
    public void checkInvariants() {
        List<Row<NightRow>> nights;
        List<Row<ReservationRow>> reservations;
        // At this level, both scans read the same snapshot.
        try (Tx tx = environment.store().begin(Isolation.SERIALIZABLE)) {
            nights = all(tx, Schema.INVENTORY);
            reservations = all(tx, Schema.RESERVATIONS);
        }
        Map<String, Integer> taken = new HashMap<>();
        for (Row<ReservationRow> row : reservations) {
            HoldRequest request = row.value().request();
            if (row.value().status() != Status.CANCELED && row.value().status() != Status.EXPIRED) {
                FrontDesk.dates(request)
                        .forEach(
                                night -> taken.merge(FrontDesk.nightId(request, night), request.rooms(), Integer::sum));
            }
        }
        for (Row<NightRow> night : nights) {
            String date = night.id().substring(night.id().lastIndexOf('/') + 1);
            int reserved = night.value().reserved();
            int sold = taken.getOrDefault(night.id(), 0);
            long capacity = night.value().total() * (10_000L + RealRun.OVERBOOK_BP) / 10_000;
            require(
                    reserved == sold,
                    "The night %s has %d rooms reserved, but its reservations have %d.",
                    date,
                    reserved,
                    sold);
            require(sold <= capacity, "The night %s was oversold: %d rooms are reserved, of %d.", date, sold, capacity);
        }
    }

    @Override
    public void checkSettled() {
        Map<String, List<PspPayment>> payments = environment.payments().stream()
                .filter(payment -> payment.status() != PspStatus.DECLINED)
                .collect(Collectors.groupingBy(PspPayment::reference, HashMap::new, Collectors.toList()));
        for (Row<ReservationRow> row : all(environment.store(), Schema.RESERVATIONS)) {
            Status status = row.value().status();
            boolean isPending = status == Status.PENDING_HOLD || status == Status.PENDING_PAYMENT;
            require(!isPending, "The reservation %s is still %s.", row.id(), status);
            List<PspPayment> own = payments.getOrDefault(row.id(), List.of());
            require(own.size() <= 1, "The card of reservation %s was authorized %d times.", row.id(), own.size());
            long paid = 0;
            for (PspPayment payment : own) {
                require(payment.status() != PspStatus.AUTHORIZED, "The authorization for %s is still open.", row.id());
                paid += payment.status() == PspStatus.CAPTURED
                        ? payment.amount().minor() - payment.refundedMinor()
                        : 0;
            }
            long due = status == Status.CONFIRMED ? row.value().totalCents() : 0;
            require(
                    paid == due,
                    "The reservation %s is %s, but its guest paid %d cents instead of %d.",
                    row.id(),
                    status,
                    paid,
                    due);
            payments.remove(row.id());
        }
        payments.keySet().forEach(id -> require(false, "There is a payment for %s, which is not a reservation.", id));
    }

    @Override
    public String checkHistory() {
        Map<String, Status> statuses = all(environment.store(), Schema.RESERVATIONS).stream()
                .collect(Collectors.toMap(Row::id, row -> row.value().status()));
        for (String id : held) {
            Status status = statuses.get(id);
            require(
                    status != null,
                    "The guest of %s was told that the rooms are held, but there is no reservation.",
                    id);
            boolean mustBeConfirmed = confirmed.contains(id) && !cancelSent.contains(id);
            require(
                    !mustBeConfirmed || status == Status.CONFIRMED,
                    "The guest of %s was told CONFIRMED and never canceled, but the reservation is %s.",
                    id,
                    status);
        }
        return "No night was oversold, and rooms and payments match all " + statuses.size() + " reservations.";
    }

    private static <V extends Record> List<Row<V>> all(Statements store, Table<V> table) {
        return store.scan(table, "", Keys.prefixEnd(""), Integer.MAX_VALUE);
    }

    @SuppressWarnings("AnnotateFormatMethod") // labs do not depend on Error Prone's annotations
    private static void require(boolean condition, String format, Object... values) {
        if (!condition) {
            throw Violation.of("invariant", "An invariant of the hotel was broken.", format.formatted(values));
        }
    }
}
