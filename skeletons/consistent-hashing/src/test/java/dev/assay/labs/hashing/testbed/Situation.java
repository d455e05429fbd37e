package dev.assay.labs.hashing.testbed;

import dev.assay.simulator.DangerousSituation;

/** The dangerous situations that follow from the contract, and that grading must reach. */
public enum Situation implements DangerousSituation {
    @When("A lookup is repeated right after a change that gives it another answer")
    STALE_ANSWER,
    @When("A ring changes twice without a lookup in between")
    UNOBSERVED_CHANGES,
    @When("A node returns with another weight")
    NEW_WEIGHT,
    @When("A node joins a ring that all nodes have left")
    REFILLED,
    @When("A node joins or leaves whose own points collide")
    OWN_COLLISION,
    @When("A node leaves a position that two other nodes share")
    TRIPLE_COLLISION,
    @When("A preference list asks for all nodes, and one of them owns nothing")
    HIDDEN_NODE,
    @When("A preference list has more than 64 nodes")
    LONG_LIST,
    @When("A key passes more than eight full nodes")
    LONG_OVERFLOW,
    @When("A key passes a node that holds more than the capacity")
    ABOVE_CAPACITY,
    @When("A node leaves with a key that an earlier removal has moved")
    MOVED_AGAIN,
    @When("The removal of the last node is refused because it holds keys")
    LAST_NODE_STAYS,
    @When("Two nodes make the same bid")
    TIED_BIDS,
    @When("A Maglev table has as many backends as entries")
    FULL_TABLE,
    @When("A tag consists of white space")
    BLANK_TAG
}
