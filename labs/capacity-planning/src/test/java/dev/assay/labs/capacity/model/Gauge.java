package dev.assay.labs.capacity.model;

/** What a run records in each step. All but the delay are shares, where 1 is 100 %. */
public enum Gauge {
    SERVERS("servers", "A server"),
    CALLS("provider calls", "A server's limit on calls in flight"),
    CACHE("cache", "A cache node"),
    QUEUE("queue", "A partition of the queue"),
    DATABASE("database", "A database machine"),
    DISK("disk", "A machine's room for data"),
    STORAGE("storage traffic", "A storage machine"),
    ORIGIN("origin", "An origin server"),
    EDGE("edge", "An edge server"),
    CACHED("entries cached"),
    FAILED("requests failed"),
    DELAY("queue delay");

    private final String label;
    private final String resource;

    Gauge(String label) {
        this(label, null);
    }

    Gauge(String label, String resource) {
        this.label = label;
        this.resource = resource;
    }

    /** The name of its row or curve. */
    public String label() {
        return label;
    }

    /** Whether it is the load of something that may be at most 80 % used. */
    public boolean isLoad() {
        return resource != null;
    }

    /** What is loaded, as the subject of a sentence. */
    String resource() {
        return resource;
    }
}
