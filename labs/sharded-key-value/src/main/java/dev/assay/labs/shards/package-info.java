/**
 * The contract of the lab "Sharded key/value service": shards that move between groups while clients keep working.
 * Begin with {@link dev.assay.labs.shards.ShardsSolution}.
 */
package dev.assay.labs.shards;
