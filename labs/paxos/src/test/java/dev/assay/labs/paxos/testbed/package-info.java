/**
 * The simulated cluster in which Paxos servers are tested: their disks, the rules that are checked on every write, and
 * ways to inject faults without reading messages. It is published with the public tests, so it must not contain seeds
 * or expected values of hidden tests.
 */
package dev.assay.labs.paxos.testbed;
