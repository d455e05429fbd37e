package dev.assay.grader.course.model;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A download, roster or list at the time when it was read.
 *
 * @param labId empty for a class list
 * @param name see {@link Place#name}; version 0.1.0 stored an absolute path, and builds before it none
 * @param zone the time zone of times without an offset; empty if none was given
 * @param digests all empty unless the role is {@link Role#DOWNLOAD}
 */
public record Source(String labId, Role role, String name, String zone, Digests digests) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?s)(?:[A-Za-z]:)?[/\\\\].*");

    /** What a file is in the course. The names are stored. */
    public enum Role {
        /** It was named on the command line, which was possible until version 0.12.0. It adds to what is there. */
        COMMAND,
        /** A download that the course file names. Its attempts accumulate. */
        DOWNLOAD,
        /** The new pushes that one update found on GitHub. They accumulate, and their times are GitHub's. */
        PUSHES,
        /** Uploads that the course's server has accepted. They accumulate, and their times are the server's. */
        UPLOADS,
        /** The course file itself. This and the following roles count in their latest {@link Revision}. */
        COURSE,
        CLASS_LIST,
        GROUPS,
        ROSTER,
        RUBRIC
    }

    /** What identifies a download's files, its worksheet and the options with which both were read. */
    public record Digests(String files, String worksheet, String options) {}

    /** A source without digests. */
    public static Source of(String labId, Role role, String name, Optional<ZoneId> zone) {
        return new Source(labId, role, name, zone.map(ZoneId::getId).orElse(""), new Digests("", "", ""));
    }

    /** The runs that read the same file. An absolute path matches by its end, unless several different paths do. */
    public List<Run> ofSameFile(List<Run> runs) {
        List<Run> ofLab = runs.stream().filter(run -> run.labId().equals(labId)).toList();
        List<String> absolute = ofLab.stream()
                .map(run -> run.source().name())
                .filter(path ->
                        ABSOLUTE.matcher(path).matches() && ("/" + path.replace('\\', '/')).endsWith("/" + name))
                .distinct()
                .toList();
        return ofLab.stream()
                .filter(run -> run.source().name().equals(name)
                        || absolute.equals(List.of(run.source().name())))
                .toList();
    }
}
