package dev.assay.grader.publish;

import java.util.Map;

/** Pages of the manual that have moved. Handouts in lab packs from earlier releases still link to the old paths. */
public final class MovedPages {
    private static final Map<String, String> MOVED = Map.of(
            "docs/explore.md", "docs/how-to/explore.md",
            "docs/ports.md", "docs/reference/ports.md",
            "docs/reading-a-failure.md", "docs/how-to/reading-a-failure.md",
            "docs/what-you-may-use.md", "docs/reference/what-you-may-use.md");

    private MovedPages() {}

    /** Returns the current path of a page, relative to the checkout. Any other path is returned unchanged. */
    public static String current(String path) {
        return MOVED.getOrDefault(path, path);
    }
}
