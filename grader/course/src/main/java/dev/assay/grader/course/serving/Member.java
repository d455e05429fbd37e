package dev.assay.grader.course.serving;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.ServerSettings;

/** A person who may use the course's server: a student on the class list, or declared staff. See {@link Members}. */
public sealed interface Member {
    /** What new credentials and uploads are stored under. No student has the key of a member of staff. */
    String key();

    /** The id that commands show. */
    String id();

    /** The name, or the id if no name is known. */
    String name();

    /** The email address; empty if none is known. */
    String email();

    /**
     * A student.
     *
     * @param key the key of their account on the class list
     */
    record Student(String key, String id, String name, String email) implements Member {}

    /** An instructor or a marker, as the course file declares them. */
    record Staff(ServerSettings.Staff settings) implements Member {
        static final String KEY_PREFIX = "staff:";

        @Override
        public String key() {
            return Identifier.bounded(KEY_PREFIX + id());
        }

        @Override
        public String id() {
            return settings.id();
        }

        @Override
        public String name() {
            return settings.name().orElse(id());
        }

        @Override
        public String email() {
            return settings.email().orElse("");
        }

        /** Whether they mark an assignment, for at least some sections. */
        public boolean hasDutiesIn(String labId) {
            return settings.labs().isEmpty() || settings.labs().contains(labId);
        }

        /** Whether they may see and decide everything. */
        public boolean isInstructor() {
            return settings.role() == ServerSettings.Role.INSTRUCTOR;
        }
    }
}
