package dev.assay.labs.adclick;

/**
 * Chooses the partition of a click. The choice depends only on the impression (its id, its ad and when it was served).
 * So all clicks of an impression meet in one partition, whenever they arrive and whatever splits are added later. An ad
 * that is split k ways uses exactly k partitions, evenly. Ads without a split use one each, and are spread over all
 * partitions.
 *
 * <p>Limits: For a split ad with 10,000 impressions, no partition gets more than 1.2 times the mean. With 2,000 unsplit
 * ads on 16 partitions, none has more than 1.5 times the mean.
 */
public interface ClickPartitioner {
    /**
     * The partition, from 0.
     *
     * @throws IllegalArgumentException if the click is {@code null}
     */
    int partitionOf(Click click);
}
