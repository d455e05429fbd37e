package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspTransfer;
import dev.assay.kit.port.Time;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentPorts;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentService;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.Signatures;
import dev.assay.labs.payment.WalletRow;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.labs.payment.WebhookReply;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Bank;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.SimulatedLog;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.Webhooks;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The test environment of a gateway: its instances, two databases, a provider with webhooks, clients that retry, and an
 * {@link Audit}. Create one with a {@link Plan}. Requests make progress only while virtual time advances.
 */
public final class Shop {
    private static final long TICK_MILLIS = 1_000;
    private static final long LOOK_MILLIS = 5_000;
    private static final long EPOCH_MILLIS = 1_700_000_000_000L;

    private final Schedule schedule;
    private final World world;
    private final SimulatedStore payments;
    private final SimulatedStore ledger;
    private final SimulatedPsp psp;
    private final SimulatedLog log;
    private final List<Server<PaymentService>> servers = new ArrayList<>();
    private final Instance outside;
    private final Client client;
    private final Audit audit;
    private final Webhooks webhooks;
    private final PaymentConfig config;
    private final int eventsTo;
    private int turn;
    private Consumer<WebhookEvent> diverted;

    /** A builder for a shop. Set its options, and then call {@link #open}. */
    public static final class Plan {
        private final PaymentSolution solution;
        private final MoneyCodec money;
        private final Schedule schedule;
        private final Trouble trouble;
        private Bank bank;
        private Webhooks.Manner manner = new Webhooks.Manner(0, 300, 1);
        private int instances = 1;
        private long skewMillis;
        private int tries = 10;
        private long tickMillis = TICK_MILLIS;
        private int eventsTo = -1;
        private PaymentConfig config = PaymentConfig.standard();

        /** The defaults are one instance, no faults, a provider delay of 20 to 200 ms, and ten tries per client. */
        public Plan(PaymentSolution solution, MoneyCodec money, Schedule schedule) {
            this.solution = solution;
            this.money = LenientMoney.unlessWritten(money);
            this.schedule = schedule;
            this.trouble = new Trouble(schedule);
            this.bank = new Cards(schedule);
        }

        /** Sets the number of instances. They are named {@code a}, {@code b} and so on. */
        public Plan instances(int count) {
            instances = count;
            return this;
        }

        /** Sets the clock skew: instances 0, 2 and so on are ahead by this much, and the others are behind. */
        public Plan skew(long millis) {
            skewMillis = millis;
            return this;
        }

        /** Sets the bank, which decides the outcome of each payment and transfer. */
        public Plan bank(Bank other) {
            bank = other;
            return this;
        }

        /** Sets how long webhook events are delayed, and how often they are duplicated. */
        public Plan events(Webhooks.Manner other) {
            manner = other;
            return this;
        }

        /** Sets the maximum number of times that a client sends a request. */
        public Plan tries(int most) {
            tries = most;
            return this;
        }

        /** Turns off the automatic tick every second. Use {@link Shop#tick} instead. */
        public Plan withoutTicks() {
            tickMillis = 0;
            return this;
        }

        /** Sends all webhook events to the instance with this index. */
        public Plan eventsTo(int instance) {
            eventsTo = instance;
            return this;
        }

        /** Sets the gateway's configuration. The default is {@link PaymentConfig#standard}. */
        public Plan config(PaymentConfig other) {
            config = other;
            return this;
        }

        /** Returns the fault plan, to which a test adds the faults to inject. */
        public Trouble trouble() {
            return trouble;
        }

        /** Returns the virtual time since the shop was opened, in milliseconds. */
        public long now() {
            return trouble.nowMillis();
        }

        /** Creates the shop, and simulates one second so that its instances can start. */
        public Shop open() {
            return openIn(new World(setup(solution, schedule, trouble)));
        }

        Shop openIn(World world) {
            return new Shop(this, world);
        }
    }

    /** The settings of a shop's world, with these faults. */
    public static World.Setup setup(PaymentSolution solution, Schedule schedule, Faults faults) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 4))
                .withFaults(faults);
    }

    private Shop(Plan plan, World world) {
        this.world = world;
        schedule = plan.schedule;
        eventsTo = plan.eventsTo;
        config = plan.config;
        world.showSettings(config);
        plan.trouble.in(world);
        payments = new SimulatedStore(world, "payments");
        ledger = new SimulatedStore(world, "ledger");
        psp = new SimulatedPsp(world, plan.bank);
        log = new SimulatedLog(world, "log");
        outside = world.instance("outside");
        RandomStream random = schedule.stream("shop");
        int retryMillis = 500 + random.nextInt(4_000);
        client = new Client(world, plan.tries, retryMillis);
        SimulatedIds ids = new SimulatedIds(schedule.part("ids"));
        for (int i = 0; i < plan.instances; i++) {
            long skew = i % 2 == 0 ? plan.skewMillis : -plan.skewMillis;
            servers.add(new Server<PaymentService>(world, String.valueOf((char) ('a' + i)), skew, instance ->
                    made(plan, instance, ids))
                    .tickEvery(plan.tickMillis)
                    // A client that asks ten times has two tries left when the instance is back.
                    .restartAfter(() -> Math.min(2_000 + random.nextInt(5_000), 7 * retryMillis))
                    .boot());
        }
        webhooks = psp.tell(schedule, plan.manner, this::deliver);
        audit = new Audit(this, plan.tries);
        world.checkInPlays(audit::chargedOnce);
        world.runFor(1_000);
    }

    private PaymentService made(Plan plan, Instance instance, SimulatedIds ids) {
        int before = instance.calls();
        PaymentService service = plan.solution.service(
                new PaymentPorts(payments, ledger, psp, log, dated(instance.clock()), ids, config), plan.money);
        if (instance.calls() != before) {
            throw Violation.of(
                    "API", "The service called a port while it was being constructed. It must wait for start().");
        }
        return service;
    }

    // ------------------------------------------------------------------------------------------------------ requests

    /** The next instance, in turn. */
    private Server<PaymentService> next() {
        return servers.get(turn++ % servers.size());
    }

    /** Sends a checkout to the instances in turn, until one replies or the client has used all its tries. */
    public Client.Conversation<PayReply> pay(PaymentRequest request) {
        return audit.noted(request, client.ask(() -> next().request("pay " + request.checkoutId(), service ->
                service.pay(request))));
    }

    /** Sends a checkout to one instance, without retries. */
    public Request<PayReply> payAt(int instance, PaymentRequest request) {
        return audit.noted(request, servers.get(instance).request("pay " + request.checkoutId(), service ->
                service.pay(request)));
    }

    /** Requests the status of an order from the next instance. */
    public Request<OrderView> status(String orderId) {
        return next().request("status " + orderId, service -> service.status(orderId));
    }

    /** Sends a payout to the instances in turn, until one replies or the client has used all its tries. */
    public Client.Conversation<PayoutStatus> payout(String payoutId, String seller, String bankAccount, Money amount) {
        return audit.noted(payoutId, amount, client.ask(() -> next().request("payout " + payoutId, service ->
                askForPayout(service, payoutId, seller, bankAccount, amount))));
    }

    /** Sends a payout to one instance, without retries. */
    public Request<PayoutStatus> payoutAt(int instance, String payoutId, String seller, String bankAccount,
            Money amount) {
        audit.noted(payoutId, amount, null);
        return servers.get(instance).request("payout " + payoutId, service -> askForPayout(service, payoutId, seller, bankAccount, amount));
    }

    /** A graded test reads REJECTED as INSUFFICIENT_FUNDS if there can be no other reason for it. */
    private PayoutStatus askForPayout(PaymentService service, String id, String seller, String account, Money amount) {
        PayoutStatus reply = service.payout(id, seller, account, amount);
        boolean isValid = amount != null && amount.minor() > 0 && Stream.of(id, seller, account).allMatch(PaymentRequest::isName);
        boolean hasWrongReason = reply == PayoutStatus.REJECTED && isValid && !audit.hasPayout(id);
        return hasWrongReason && !Conventions.areEnforced() ? PayoutStatus.INSUFFICIENT_FUNDS : reply;
    }

    /** Returns the reply to a request. The test fails if there is none. */
    public static <R> R answer(Request<R> request) {
        return request.result();
    }

    /** Starts a call of {@code tick} on one instance. */
    public Request<Object> tick(int instance) {
        return servers.get(instance).request("tick", service -> {
            service.tick();
            return null;
        });
    }

    /** Sends a webhook event to one instance. The signature may be invalid. */
    public Request<WebhookReply> webhook(int instance, long timestampMillis, String signature, String body) {
        return servers.get(instance).request("webhook", service -> service.webhook(timestampMillis, signature, body));
    }

    /** Returns the valid signature of a webhook event. */
    public String signature(long timestampMillis, String body) {
        return Signatures.hmacHex(config.webhookSecret(), timestampMillis + "." + body);
    }

    /** Shifts a simulated clock to a realistic date. */
    private static Time dated(Time clock) {
        return new Time() {
            @Override
            public long now() {
                return EPOCH_MILLIS + clock.now();
            }

            @Override
            public void sleep(long millis) {
                clock.sleep(millis);
            }
        };
    }

    /** Returns the time on an instance's clock, in milliseconds since 1970. */
    public long clockMillis(int instance) {
        return dated(servers.get(instance).instance().time()).now();
    }

    /** From now on the provider's events go to this receiver instead of an instance. */
    void divertEvents(Consumer<WebhookEvent> receiver) {
        diverted = receiver;
    }

    Request<WebhookReply> deliverAt(int instance, WebhookEvent event) {
        long now = clockMillis();
        String body = event.body();
        return servers.get(instance).request("webhook " + event.type() + " " + event.reference(), service ->
                service.webhook(now, signature(now, body), body));
    }

    <R> R await(Request<R> request) {
        return world.await(request, 300_000);
    }

    List<PspTransfer> transfers(String reference) {
        return psp.transfers().stream().filter(one -> one.reference().equals(reference)).toList();
    }

    private Request<Boolean> deliver(Webhooks.Event event) {
        PspPayment payment = event.payment();
        String type = switch (payment.status()) {
            case PROCESSING -> WebhookEvent.PROCESSING;
            case CAPTURED -> WebhookEvent.CAPTURED;
            case DECLINED -> WebhookEvent.DECLINED;
            case REQUIRES_ACTION, AUTHORIZED, CANCELED -> null;
        };
        if (type == null) {
            return outside.begin("nobody is told", () -> true);
        }
        WebhookEvent told = new WebhookEvent(event.id(), type, payment.reference(), payment.id(),
                payment.amount().minor(), payment.amount().currency());
        if (diverted != null) {
            diverted.accept(told);
            return outside.begin("an event is delayed", () -> true);
        }
        String body = told.body();
        long now = EPOCH_MILLIS + world.nowMillis();
        String what = "webhook " + type + " " + payment.reference();
        Server<PaymentService> server = eventsTo < 0 ? next() : servers.get(eventsTo);
        return server.request(what, service -> service.webhook(now, signature(now, body), body) == WebhookReply.OK);
    }

    // --------------------------------------------------------------------------------------------------------- time

    /** Advances virtual time. About every five seconds, the audit checks replies, statuses and charges. */
    public void runFor(long millis) {
        long end = world.nowMillis() + millis;
        while (world.nowMillis() < end) {
            world.runFor(Math.min(LOOK_MILLIS, end - world.nowMillis()));
            audit.look();
        }
    }

    /**
     * Advances virtual time until all requests, orders and payouts pass the audit, and checks again five seconds later.
     * The test fails if the audit still finds a problem after {@code mostMillis}.
     */
    public void settle(long mostMillis) {
        long end = world.nowMillis() + mostMillis;
        Violation found;
        do {
            runFor(LOOK_MILLIS);
            while (audit.complaint() != null && world.nowMillis() < end) {
                runFor(LOOK_MILLIS);
                if (end - world.nowMillis() < mostMillis - 90_000) {
                    // After 90 s the gateway is slow or stuck, so simulate fewer ticks.
                    servers.forEach(server -> server.tickEvery(10 * TICK_MILLIS));
                }
            }
            found = audit.recheck();
            if (found == null) {
                runFor(LOOK_MILLIS);
                found = audit.recheck();
            }
            // The provider may have just completed a pending payment. The gateway has until the end to catch up.
        } while (found != null && world.nowMillis() < end);
        if (found != null) {
            throw found;
        }
    }

    /** Crashes every instance, and restarts them after the given time. */
    public void crashAll(long millis) {
        servers.forEach(server -> server.downFor(millis));
    }

    /** Stops the ticks of all instances, and requires that one more tick is cheap. Nothing may be due. */
    public void requireCheapTick() {
        requireCheapTick(12, 20);
    }

    /** The same, with the numbers of calls (at least 4) and rows (at least 10) that a graded test tolerates. */
    public void requireCheapTick(int toleratedCalls, int toleratedRows) {
        servers.forEach(server -> server.tickEvery(0));
        world.runFor(20_000);
        int calls = world.calls().size();
        long rows = payments.rowsRead() + ledger.rowsRead();
        Request<Object> tick = tick(0);
        world.runFor(10_000);
        calls = world.calls().size() - calls;
        rows = payments.rowsRead() + ledger.rowsRead() - rows;
        Require.that(
                "answer",
                tick.isAnswered(),
                "A tick with nothing due failed or did not return.",
                "tick must return when nothing is due, but its state is " + tick.state() + ".");
        Require.that(
                "cost",
                !Conventions.exceeds(calls, 4, toleratedCalls),
                "A tick with nothing due made more than four port calls.",
                "With nothing due, tick may make 4 port calls, but it made " + calls + ".");
        Require.that(
                "cost",
                !Conventions.exceeds(rows, 10, toleratedRows),
                "A tick with nothing due read more than ten rows.",
                "With nothing due, tick may read 10 rows, but it read " + rows + ".");
    }

    /** Gives a seller an opening balance and a matching journal entry. Call it before the first request. */
    public void fund(String seller, Money amount) {
        JournalEntry entry = new JournalEntry("opening:" + seller + "|" + amount.currency(), List.of(
                new Leg("platform:opening", amount.minor(), amount.currency()),
                new Leg("seller:" + seller, -amount.minor(), amount.currency())), 0);
        ledger.seed(Schema.JOURNAL, entry.id(), entry);
        ledger.seed(Schema.WALLET, Schema.wallet(seller, amount.currency()), new WalletRow(amount.minor()));
        audit.opened(entry, Schema.wallet(seller, amount.currency()), amount.minor());
    }

    // ------------------------------------------------------------------------------------------------------- looking

    /** Returns the gateway's configuration. */
    public PaymentConfig config() {
        return config;
    }

    /** Returns the time without skew, in milliseconds since 1970. */
    long clockMillis() {
        return EPOCH_MILLIS + world.nowMillis();
    }

    /** Returns the simulation that runs the shop. */
    public World world() {
        return world;
    }

    /** Returns the instance with this index, counting from 0. */
    public Server<PaymentService> server(int instance) {
        return servers.get(instance);
    }

    /** The database of checkouts and orders. */
    public SimulatedStore payments() {
        return payments;
    }

    /** The database of journal and wallets. */
    public SimulatedStore ledger() {
        return ledger;
    }

    /** The provider. */
    public SimulatedPsp psp() {
        return psp;
    }

    /** The log that receives dead letters. */
    public SimulatedLog log() {
        return log;
    }

    /** The provider's events, as they were delivered. */
    public Webhooks webhooks() {
        return webhooks;
    }

    /** Returns the audit, which checks the lab's invariants and has assertions about single orders. */
    public Audit audit() {
        return audit;
    }
}
