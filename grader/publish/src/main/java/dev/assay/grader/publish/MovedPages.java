package dev.assay.grader.publish;

import java.util.List;

/** Pages of the manual that used to be directly in its top folder. Handouts in older lab packs still link there. */
public final class MovedPages {
    private static final List<String> MOVED = List.of(
            "docs/how-to/explore.md",
            "docs/how-to/reading-a-failure.md",
            "docs/reference/ports.md",
            "docs/reference/what-you-may-use.md");

    private MovedPages() {}

    /** Returns the current path of a page, relative to the checkout. Any other path is returned unchanged. */
    public static String current(String path) {
        return MOVED.stream()
                .filter(page -> path.equals("docs" + page.substring(page.lastIndexOf('/'))))
                .findFirst()
                .orElse(path);
    }
}
