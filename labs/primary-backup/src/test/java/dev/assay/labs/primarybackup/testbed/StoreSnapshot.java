package dev.assay.labs.primarybackup.testbed;

import java.util.Map;

/** The snapshot of a server's application: the value of each key that has been appended to. */
public record StoreSnapshot(Map<String, String> values) {}
