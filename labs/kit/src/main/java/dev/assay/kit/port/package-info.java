/**
 * Ports: what a service calls to reach the world outside of it. A call is one round trip: other requests may run
 * meanwhile, it may end without an answer, and the process may die before or after it. The types here are contracts
 * that student code sees. Their simulations are in the simulator, and contract tests compare these with real
 * counterparts.
 */
package dev.assay.kit.port;
