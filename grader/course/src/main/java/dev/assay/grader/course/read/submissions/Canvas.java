package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.CanvasName;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.ClassListFile;
import dev.assay.grader.input.io.UnpackedNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Canvas writes {@code bergannna_LATE_9001_551_raft.zip}: name, a mark if it was late, number of the student, number of
 * the file, and what the student has called it. Where grading is anonymous, the name is missing and the number is a
 * word. Texts and links end with {@code _text.html} and {@code _link.html}. It is the last submission of each student,
 * with all its files, and no time.
 */
final class Canvas implements Platform {
    /** A shorter number after a name is more likely part of a group's name, as in {@code team_4}. */
    private static final int MIN_LIKELY_DIGITS = 3;

    private final ClassList known;

    Canvas(ClassList known) {
        this.known = known;
    }

    @Override
    public void read(DownloadFolder folder) {
        Map<Path, List<CanvasName>> files = new LinkedHashMap<>();
        Map<String, Set<String>> namesByUser = new HashMap<>();
        Set<Integer> usualDigits = new HashSet<>();
        for (Path entry : folder.rest()) {
            List<CanvasName> readings = CanvasName.readings(UnpackedNames.of(entry));
            files.put(entry, readings);
            readings.forEach(one -> namesByUser.computeIfAbsent(one.user(), unused -> new HashSet<>()).add(one.name()));
            if (readings.size() == 1) {
                usualDigits.add(readings.getFirst().user().length());
            }
        }
        files.forEach((entry, all) -> {
            // Canvas gives a number one name. "ada_quill_2026_10_kv.zip" beside "bo_lind_2026_10_kv.zip" is not Canvas.
            List<CanvasName> readings = preferring(all, one -> namesByUser.get(one.user()).size() == 1);
            if (readings.isEmpty() || (namesByUser.get(readings.getFirst().user()).size() > 1 && !isPlain(readings))) {
                return;
            }
            readings = preferring(readings, one -> known.with(Identifier.parse(Identifier.canvas(one.user()))).stream()
                    .anyMatch(Person::isListed));
            boolean isGuess = readings.size() > 1;
            readings = preferring(readings, one -> usualDigits.contains(one.user().length()));
            CanvasName file = preferring(readings, one -> one.user().length() >= MIN_LIKELY_DIGITS).getFirst();
            if (isGuess) {
                folder.remarks().say(
                        "%s (as user %s)".formatted(UnpackedNames.of(entry), file.user()),
                        "several numbers in the file name could be the Canvas user id; name the Canvas gradebook"
                                + " as the classList in the course file to resolve this");
            }
            if (ClassListFile.isCanvasTestStudent(file.name())
                    && known.people().stream().anyMatch(Person::isListed)
                    && known.with(Identifier.parse(Identifier.canvas(file.user()))).stream().noneMatch(Person::isListed)) {
                folder.take(entry);
                folder.remarks().say(UnpackedNames.of(entry), "skipped, because it is from Canvas's Test Student");
            } else {
                take(folder, entry, file);
            }
        });
    }

    private static boolean isPlain(List<CanvasName> readings) {
        return !readings.getFirst().name().contains("_");
    }

    /** The readings that pass a test, or all of them if none does. */
    private static List<CanvasName> preferring(List<CanvasName> readings, Predicate<CanvasName> test) {
        List<CanvasName> passing = readings.stream().filter(test).toList();
        return passing.isEmpty() ? readings : passing;
    }

    private static void take(DownloadFolder folder, Path entry, CanvasName file) {
        String key = Identifier.canvas(file.user());
        Student student = new Student(key, file.name().equals(file.user()) ? key : file.name(), "");
        folder.take(entry, new DownloadFile(student, entry, file.fileName(), Optional.empty(), file.fileNumber()));
        if (file.isLate()) {
            folder.remarks().sayOfProblem(
                    file.user(),
                    "marked LATE by Canvas, but the download has no submission times. To apply late penalties, write a"
                            + " submission list with the columns student, path and submitted_at, or use `assay class retime`");
        }
    }
}
