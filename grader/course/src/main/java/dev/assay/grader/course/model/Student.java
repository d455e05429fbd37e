package dev.assay.grader.course.model;

/**
 * Somebody who takes the course.
 *
 * @param id what the learning platform or the roster knows them by; not empty
 * @param name for people to read; the id where nobody knows a name
 * @param email empty where nobody knows it
 */
public record Student(String id, String name, String email) {
    /** Somebody of whom only the id is known. */
    public static Student of(String id) {
        return new Student(id, id, "");
    }

    /** The id, followed by the name in parentheses if there is one. */
    public String label() {
        return name.equals(id) ? id : "%s (%s)".formatted(id, name);
    }
}
