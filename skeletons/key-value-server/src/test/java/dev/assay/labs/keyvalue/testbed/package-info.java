/**
 * Clients on machines of their own, a server, and calls that get lost between them. No test's own expectation may live
 * here.
 */
package dev.assay.labs.keyvalue.testbed;
