package dev.assay.labs.adclick;

/**
 * Copies the rows of one partition of the results log into the database. Eventually every row is stored with its
 * highest tier
 * and that tier's count. A stored row never goes back to a lower tier, not for a moment, even when a write takes effect
 * late or two writers run at once.
 */
public interface DbWriter {
    /**
     * Runs forever. No port failure may end it.
     *
     * @throws IllegalArgumentException if the partition does not exist
     */
    void run(int partition);
}
