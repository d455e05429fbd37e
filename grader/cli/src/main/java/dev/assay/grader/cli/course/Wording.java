package dev.assay.grader.cli.course;

/** Small pieces of the messages about a class. */
final class Wording {
    private Wording() {}

    /** A number with a regular noun: "1 student", "2 students". */
    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** The first line of a message, for lists with one line per student. A compiler's error can have several. */
    static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }
}
