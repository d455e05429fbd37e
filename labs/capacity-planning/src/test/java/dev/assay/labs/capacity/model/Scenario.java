package dev.assay.labs.capacity.model;

/** What happens during a run. All but the first have next year's traffic. */
public enum Scenario {
    PEAK("today's peak"),
    YEAR("next year's peak"),
    ZONE("a lost zone"),
    HOT("a hot key"),
    COLD("a cold cache"),
    SLOW("a slow provider"),
    REPAIR("a repair");

    private final String title;

    Scenario(String title) {
        this.title = title;
    }

    /** The name in messages, as in "The plan did not survive a lost zone". */
    public String title() {
        return title;
    }
}
