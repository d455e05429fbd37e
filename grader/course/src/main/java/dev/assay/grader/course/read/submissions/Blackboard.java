package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.TimeText;
import dev.assay.grader.input.io.UnpackedNames;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Blackboard writes {@code Raft Election_aberg_attempt_2026-10-09-20-15-33_raft.zip}: assignment, user, time of the
 * attempt by the clock of the university, and what the student has called the file. Beside each attempt lies a .txt of
 * its own, with the name and, by its time zone, the time.
 */
final class Blackboard implements Platform {
    private static final Pattern FILE = Pattern.compile(
            "(?is)(.+?)_(?:attempt|poging|versuch|tentative|intento|tentativ[ao])_(\\d{4}(?:-\\d{2}){5})(?:_(.+)|\\.txt)");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss", Locale.ROOT);
    /** "Name: Anna Berg (aberg)", with a label in any language. */
    private static final Pattern NAME =
            Pattern.compile("(?m)^[^:\\uFF1A\\n]+[:\\uFF1A]\\h*(.*?)\\h*[(\\uFF08]([^()\\n]+)[)\\uFF09]\\h*$");
    private static final Pattern DATE = Pattern.compile("(?m)^\\s*Date Submitted:\\s*(.+?)\\s*$");
    private static final long MOST_BYTES = 1 << 20;

    private final Optional<ZoneId> zone;
    private final DownloadOptions options;

    Blackboard(DownloadOptions options) {
        this.options = options;
        zone = options.zone();
    }

    @Override
    public void read(DownloadFolder folder) throws IOException {
        Map<String, Student> students = new HashMap<>();
        Map<String, Instant> times = new HashMap<>();
        for (Path entry : folder.rest()) {
            Matcher file = FILE.matcher(UnpackedNames.of(entry));
            if (file.matches() && file.group(3) == null && Files.isRegularFile(entry) && Files.size(entry) < MOST_BYTES) {
                // It quotes the student's comment, which must not keep the class from being read.
                String summary = TextFile.decode(TextFile.bytes(entry)).text();
                NAME.matcher(summary).results().filter(name -> file.group(1).endsWith("_" + name.group(2))).findFirst()
                        .ifPresent(name -> students.put(file.group(1), new Student(name.group(2), name.group(1), "")));
                Matcher date = DATE.matcher(summary);
                if (date.find()) {
                    zoned(date.group(1)).ifPresent(time -> times.put(file.group(1) + file.group(2), time));
                }
            }
        }
        SortedSet<String> stems = folder.rest().stream().map(entry -> FILE.matcher(UnpackedNames.of(entry)))
                .filter(Matcher::matches).map(file -> file.group(1)).collect(Collectors.toCollection(TreeSet::new));
        for (Path entry : folder.rest()) {
            Matcher file = FILE.matcher(UnpackedNames.of(entry));
            if (file.matches()) {
                Student student = students.computeIfAbsent(file.group(1), stem -> Student.of(user(stem, stems)));
                Optional<Instant> time = Optional.ofNullable(times.get(file.group(1) + file.group(2)))
                        .or(() -> local(file.group(2), folder.remarks()));
                String name = file.group(3) == null ? DownloadFile.BY_PLATFORM : file.group(3);
                folder.take(entry, new DownloadFile(student, entry, name, time, 0));
            }
        }
    }

    /**
     * The login in "assignment_login" without a receipt. Both may contain underscores, so it is the longest ending that
     * names a known student, or else what follows the part that all files share.
     */
    private String user(String stem, SortedSet<String> stems) {
        int shared = Arrays.mismatch(stems.first().toCharArray(), stems.last().toCharArray());
        int end = stem.lastIndexOf('_', shared - 1);
        int start = end < 0 ? stem.lastIndexOf('_') : end;
        return IntStream.rangeClosed(0, start).filter(at -> stem.charAt(at) == '_').mapToObj(at -> stem.substring(at + 1))
                .filter(login -> !options.known().find(login, options.labId()).isEmpty())
                .findFirst().orElse(stem.substring(start + 1));
    }

    private Optional<Instant> zoned(String text) {
        try {
            return Optional.of(TimeText.read(text, zone).toInstant());
        } catch (TimeText.Unclear e) {
            return Optional.empty(); // The name of the file says it too, without a zone.
        }
    }

    private Optional<Instant> local(String text, Remarks remarks) {
        try {
            LocalDateTime time = LocalDateTime.parse(text, TIME);
            if (zone.isEmpty()) {
                remarks.say("Blackboard's timestamps have no time zone, so they were read as UTC. If late penalties"
                        + " apply, set timeZone in the course file, for example to Europe/Berlin");
            }
            return Optional.of(time.atZone(zone.orElse(ZoneOffset.UTC)).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
