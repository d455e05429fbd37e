package dev.assay.grader.importer.files;

import java.util.List;

/** Wording that the importer's messages share. */
public final class Notes {
    private static final int MAX_LISTED = 8;

    private Notes() {}

    /** Names separated by commas; of many, only the first ones. */
    public static String list(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED)));
        return names.size() <= MAX_LISTED ? first : "%s and %d more".formatted(first, names.size() - MAX_LISTED);
    }

    public static String places(List<JavaFile> files) {
        return list(files.stream().map(file -> file.source().place()).toList());
    }

    /** One line each; of many, only the first ones. */
    public static String lines(List<String> lines) {
        String first = String.join("\n", lines.subList(0, Math.min(lines.size(), MAX_LISTED)));
        return lines.size() <= MAX_LISTED ? first : "%s\nand %d more".formatted(first, lines.size() - MAX_LISTED);
    }
}
