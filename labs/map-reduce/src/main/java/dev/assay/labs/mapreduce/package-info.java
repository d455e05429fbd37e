/**
 * The contract of the lab "MapReduce": a coordinator that hands out tasks, and workers that can crash or pause at any
 * moment. Begin with {@link dev.assay.labs.mapreduce.MapReduceSolution}.
 */
package dev.assay.labs.mapreduce;
