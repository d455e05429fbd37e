/**
 * Groups, a store, controllers and clients in one world, and the rules that hold at every moment. No test's own
 * expectation may live here. Begin with {@link dev.assay.labs.shards.testbed.ShardedSystem}.
 */
package dev.assay.labs.shards.testbed;
