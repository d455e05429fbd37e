package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CanvasName;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.submissions.MoodleName;
import dev.assay.grader.course.read.submissions.Roster;
import dev.assay.grader.course.read.table.TableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * The names that a learning platform has given to what students have handed in. By these it knows whose feedback a file
 * is, so they are taken from the download that was graded; only names are read of it.
 *
 * <p>Canvas reads a student's and a file's number out of a file's name, and shows what it gets under the name that the
 * student had given to that file ({@code infer_comment_context_from_filename} in its source). Moodle reads a
 * participant's number out of a folder's name ({@code importziplib.php}).
 */
final class PlatformNames {
    private static final String ZIP = ".zip";
    /** So deep may lie what a platform has named, in folders that others have put around it. */
    private static final int DEPTH = 4;

    private final Set<String> canvasFiles = new HashSet<>();
    private final Map<String, String> canvasByUser = new HashMap<>();
    private final Map<String, List<MoodleName>> moodleByNumber = new HashMap<>();
    private final Map<String, String> rosterPaths = new HashMap<>();

    /**
     * Reads them.
     *
     * @param submissions what was graded: a .zip, a folder, or a roster with paths in it
     */
    static PlatformNames in(Path submissions) throws IOException, UnusableDataException {
        PlatformNames names = new PlatformNames();
        String name = submissions.toString().toLowerCase(Locale.ROOT);
        if (Files.isDirectory(submissions)) {
            try (Stream<Path> files = Files.walk(submissions, DEPTH)) {
                files.sorted(Comparator.comparing(Path::toString)).forEach(file -> names.take(submissions.relativize(file).toString(), Optional.empty()));
            }
        } else if (!TableFile.of(submissions).exists()) {
            throw new UnusableDataException("%s does not exist".formatted(submissions));
        } else if (name.endsWith(ZIP)) {
            // A student's or a file's number is read right in any encoding that has ASCII in it, and this one never fails.
            try (ZipFile zip = new ZipFile(submissions.toFile(), StandardCharsets.ISO_8859_1)) {
                zip.stream().forEach(entry -> names.take(entry.getName(), Optional.empty()));
            }
        } else {
            Roster.paths(submissions).forEach(row -> names.take(row.getValue(), Optional.of(row.getKey())));
        }
        return names;
    }

    /** The names in the paths under which submissions were stored. */
    static PlatformNames of(Stream<String> origins) {
        PlatformNames names = new PlatformNames();
        origins.forEach(origin -> names.take(origin, Optional.empty()));
        return names;
    }

    /** @param student whose it is, where a roster says so */
    private void take(String path, Optional<String> student) {
        entry(path).ifPresent(name -> {
            student.ifPresent(id -> rosterPaths.put(id, name));
            List<CanvasName> readings = CanvasName.readings(name);
            if (readings.isEmpty()) {
                MoodleName folder = MoodleName.parse(name).orElseThrow();
                moodleByNumber.computeIfAbsent(folder.number(), unused -> new ArrayList<>()).add(folder);
            } else if (readings.getFirst().fileNumber() > 0) {
                canvasFiles.add(name);
                // Of several files of a student an archive can hold more than a text.
                readings.forEach(file -> canvasByUser.merge(file.user(), name, (one, other) -> ReturnedType.of(other).compareTo(ReturnedType.of(one)) > 0 ? other : one));
            }
        });
    }

    /** The part of a path that a platform has named. */
    private static Optional<String> entry(String path) {
        return Stream.of(path.split("[/\\\\]"))
                .filter(name -> !CanvasName.readings(name).isEmpty() || MoodleName.parse(name).isPresent())
                .findFirst();
    }

    /** The names under which a student's submissions arrived, the latest first. */
    private Stream<String> entries(Person person, List<Attempt> submissions) {
        return Stream.concat(
                person.identifiers().stream().map(one -> rosterPaths.get(one.value())).filter(Objects::nonNull),
                submissions.reversed().stream().flatMap(one -> entry(one.origin()).stream()));
    }

    /** What Canvas has called a student's file. */
    Optional<String> canvas(Person person, List<Attempt> submissions) {
        List<String> numbers = values(person, Identifier.Kind.CANVAS);
        return entries(person, submissions)
                .filter(canvasFiles::contains)
                .findFirst()
                // An earlier release stored a Canvas user under the bare number.
                .or(() -> (numbers.isEmpty() ? values(person, Identifier.Kind.ID) : numbers)
                        .stream()
                                .map(canvasByUser::get)
                                .filter(Objects::nonNull)
                                .filter(name -> !numbers.isEmpty() || !Names.areUnrelated(
                                        Account.of(person.student()).name(), CanvasName.readings(name).getFirst().name()))
                                .findFirst())
                // Canvas ignores a file whose name ends with a part that begins with "link".
                .map(name -> name.replaceFirst("(_link[^_.]*)([^_]*)$", "$1_feedback$2"));
    }

    /** What Moodle has called the folder of a student or their group, or would have. */
    Optional<String> moodle(Person person, List<Attempt> submissions) {
        return Stream.concat(
                        entries(person, submissions)
                                .flatMap(name -> MoodleName.parse(name).stream())
                                .flatMap(own -> folders(own.number(), own.name())),
                        values(person, Identifier.Kind.ID).stream()
                                .filter(id -> submissions.stream().allMatch(one -> one.origin().isEmpty()))
                                .flatMap(id -> folders(id, person.student().name())))
                .findFirst();
    }

    private Stream<String> folders(String number, String name) {
        return moodleByNumber.getOrDefault(number, List.of()).stream()
                .filter(folder -> Names.agree(folder.name(), name))
                .map(MoodleName::folder);
    }

    private static List<String> values(Person person, Identifier.Kind kind) {
        return person.identifiers().stream().filter(one -> one.kind() == kind).map(Identifier::value).toList();
    }

    /** Whether any of the platforms has named anything. */
    boolean isEmpty() {
        return canvasFiles.isEmpty() && moodleByNumber.isEmpty();
    }
}
