package dev.assay.labs.ratelimiter;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A request that wants to pass.
 *
 * @param domain the domain that the request belongs to
 * @param attributes its attributes, such as user and address
 * @param cost how many permits it takes, at least 1
 */
public record Request(String domain, Map<String, String> attributes, long cost) {
    /** Copies the attributes, ascending by name. */
    public Request {
        attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
    }
}
