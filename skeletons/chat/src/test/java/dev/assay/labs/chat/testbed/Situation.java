package dev.assay.labs.chat.testbed;

import static dev.assay.simulator.CallOutcome.CRASH;
import static dev.assay.simulator.CallOutcome.LOST_REPLY;
import static dev.assay.simulator.CallOutcome.LOST_REQUEST;
import static dev.assay.simulator.CallOutcome.REFUSED;
import static dev.assay.simulator.CallOutcome.SLOW;

import dev.assay.simulator.DangerousSituation;

/** The situations in which a messenger is likely to go wrong. The graded tests must reach each of them. */
public enum Situation implements DangerousSituation {
    @When(
            value = "send makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    SEND,
    @When(
            value = "create, add or remove makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    MEMBERSHIP,
    @When(
            value = "ack or read makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    POSITION,
    @When(
            value = "sync, receipt or presence makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    QUERY,
    @When(
            value = "beat, connected or disconnected makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    CONNECTION,
    @When(
            value = "fanout makes a port call",
            crossedWith = {REFUSED, LOST_REQUEST, LOST_REPLY, SLOW, CRASH})
    FAN_OUT,
    @When("A request arrives again before its first try has been answered")
    DUPLICATE_IN_FLIGHT,
    @When("Two users or devices have stored messages with the same clientMessageId")
    SHARED_ID,
    @When("A user joins or leaves while a request about that user is in flight")
    MEMBERSHIP_IN_FLIGHT,
    @When("A conversation has had more users than maxMembers")
    TURNOVER,
    @When("A user with several stays may see more than one page")
    PAGED_STAYS,
    @When("More than 50 messages are stored while fanout cannot work")
    BACKLOG,
    @When("An accepted send is repeated a year later, after all servers have restarted")
    OLD_RETRY,
    @When("A last page arrives after the push of a later message")
    STALE_PAGE,
    @When("The reply to a Read arrives after the user has read further")
    STALE_RECEIPT,
    @When("A reply arrives on a later connection than its request used")
    OLD_CONNECTION,
    @When("A server has handled a Send, and the device loses the reply")
    LOST_SEND_REPLY,
    @When("A device crashes before a server has received all its messages")
    CRASH_WITH_OUTBOX,
    @When("A server rejects a message while later ones wait behind it")
    REJECTED_SEND,
    @When("A page has no message, but there is more")
    EMPTY_PAGE,
    @When("One request of a device is lost 30 times")
    FAILURE_STREAK,
    @When("An envelope opens ten or more chains late")
    OLD_CHAIN,
    @When("An envelope with a number above MAX_SKIP opens after its chain has ended")
    LONG_CHAIN,
    @When("An envelope follows more than MAX_SKIP missing ones")
    TOO_MANY_SKIPPED
}
