/**
 * The testbed of the primary-backup lab, which your own tests may use too. {@code ViewBench}, {@code ServerBench} and
 * {@code ClientBench} each run one of your classes against scripted peers, and {@code FullSystem} runs all three.
 */
package dev.assay.labs.primarybackup.testbed;
