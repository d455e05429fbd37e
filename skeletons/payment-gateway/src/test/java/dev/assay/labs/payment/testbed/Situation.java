package dev.assay.labs.payment.testbed;

import static dev.assay.simulator.CallOutcome.ANSWERED;
import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LATE_EFFECT;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.REFUSED;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.PspTransfer;
import dev.assay.kit.port.TransferStatus;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.DangerousSituation;
import dev.assay.simulator.service.SimulatedPsp;
import java.util.List;

/** The situations in which a gateway is most likely to lose or duplicate money. */
public enum Situation implements DangerousSituation {
    @When(
            value = "The last attempt of an order calls create",
            crossedWith = {ANSWERED, REFUSED, LOST_REQUEST, LOST_REPLY, LATE_EFFECT, SLOW, CRASH})
    LAST_ATTEMPT,
    @When(
            value = "A payment exists and is looked up after its key expired",
            crossedWith = {ANSWERED, REFUSED, LOST_REQUEST, CRASH})
    LATE_FIND,
    @When(
            value = "A transfer exists and is looked up after its key expired",
            crossedWith = {ANSWERED, REFUSED, LOST_REQUEST, CRASH})
    LATE_FIND_TRANSFER,
    @When(
            value = "A payment or transfer is requested a day after the first attempt",
            crossedWith = {ANSWERED, REFUSED, LOST_REPLY, LATE_EFFECT})
    LATE_RETRY,
    @When("A late lookup finds a payment that is processing")
    FINDS_PROCESSING,
    @When("A late lookup finds a payment that waits for the buyer")
    FINDS_ACTION,
    @When("A late lookup finds a declined payment")
    FINDS_DECLINED,
    @When("A late lookup finds a transfer that is processing")
    FINDS_OPEN_TRANSFER,
    @When("A late lookup finds a rejected transfer")
    FINDS_REJECTED_TRANSFER,
    @When("A key has expired although its latest use is less than a day old")
    RECENTLY_USED_KEY,
    @When("A key has expired by less than the skew between two clocks")
    BARELY_EXPIRED_KEY,
    @When(
            value = "The payments database commits",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    ORDER_COMMIT,
    @When(
            value = "The ledger's database commits",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    LEDGER_COMMIT,
    @When(
            value = "A dead letter is appended",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, CRASH})
    DEAD_LETTER,
    @When("A checkout is repeated while it is in flight")
    REPEATED_CHECKOUT,
    @When("A checkout uses an id of another that is in flight")
    RIVAL_CHECKOUT,
    @When("A payout is repeated while it is in flight")
    REPEATED_PAYOUT,
    @When("A payout uses the id of another that is in flight")
    RIVAL_PAYOUT,
    @When("A payout has the name of an order")
    SHARED_NAME,
    @When("An event arrives while a tick is running")
    EVENT_DURING_TICK,
    @When("An event arrives after its order was given up")
    EVENT_AFTER_GIVING_UP,
    @When("More than 30 orders are unfinished when the faults stop")
    BACKLOG;

    /** Reports the situations that a shop's port calls reach. */
    static void watch(Shop shop) {
        shop.world().onCall((call, outcome) -> {
            if (call.port().equals("psp")) {
                String[] words = call.operation().split(" ", 3);
                atProvider(shop, words[0], words[1], outcome);
            } else if (call.port().equals("log")) {
                DEAD_LETTER.reached(outcome);
            } else if (call.operation().equals("tx commit")) {
                (call.port().equals("ledger") ? LEDGER_COMMIT : ORDER_COMMIT).reached(outcome);
            }
        });
    }

    private static void atProvider(Shop shop, String operation, String reference, CallOutcome outcome) {
        List<Long> agesMillis = shop.psp().asked().stream()
                .filter(call -> call.reference().equals(reference))
                .map(call -> shop.world().nowMillis() - call.atMillis())
                .toList();
        if (operation.equals("create") && agesMillis.size() == shop.config().maxAttempts()) {
            LAST_ATTEMPT.reached(outcome);
        }
        if (agesMillis.isEmpty() || agesMillis.getFirst() <= SimulatedPsp.KEY_MILLIS) {
            return;
        }
        if (!operation.startsWith("find")) {
            LATE_RETRY.reached(outcome);
            return;
        }
        RECENTLY_USED_KEY.reachedIf(agesMillis.getLast() < SimulatedPsp.KEY_MILLIS);
        BARELY_EXPIRED_KEY.reachedIf(agesMillis.getFirst() < SimulatedPsp.KEY_MILLIS + 4_000);
        for (PspPayment payment : shop.psp().payments(reference)) {
            LATE_FIND.reached(outcome);
            FINDS_PROCESSING.reachedIf(outcome == ANSWERED && payment.status() == PspStatus.PROCESSING);
            FINDS_ACTION.reachedIf(outcome == ANSWERED && payment.status() == PspStatus.REQUIRES_ACTION);
            FINDS_DECLINED.reachedIf(outcome == ANSWERED && payment.status() == PspStatus.DECLINED);
        }
        for (PspTransfer transfer : shop.transfers(reference)) {
            LATE_FIND_TRANSFER.reached(outcome);
            FINDS_OPEN_TRANSFER.reachedIf(outcome == ANSWERED && transfer.status() == TransferStatus.PROCESSING);
            FINDS_REJECTED_TRANSFER.reachedIf(outcome == ANSWERED && transfer.status() == TransferStatus.REJECTED);
        }
    }
}
