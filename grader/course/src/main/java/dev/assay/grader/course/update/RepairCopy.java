package dev.assay.grader.course.update;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.RepairHistory;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.feedback.FolderNames;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.io.UnpackedNames;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A folder with a copy of one attempt, which staff edit to repair it. */
record RepairCopy(Path folder, Origin origin) {
    private static final String ORIGIN = ".assay-repair";
    private static final String ORIGIN_DRAFT = ORIGIN + ".new";
    private static final String DRAFT = ".incomplete";
    private static final String SETTINGS = "repair.json";
    private static final String CODE = "code";
    private static final String SOURCE_ROOT = "src/main/java/";
    private static final int MAX_NAME_CHARS = 60;
    private static final Gson JSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    private static final String INSTRUCTIONS = """
            To repair this attempt:
            1. Fix the files in code/. Take missing ones from left-out/, if it exists, or from the upload.
               To deduct points of the assignment, edit repair.json. The student reads the reason.
            2. Run `assay class update`.
            """;

    /**
     * What a copy was made from.
     *
     * @param work see {@link Attempt#work}
     * @param unrepaired the digest that the code has while it is the student's own; empty if it has none
     * @param checksum of all other files as they were written
     * @param lastRead null in a copy of version 0.7.0
     */
    record Origin(String account, String work, String unrepaired, String checksum, LastRead lastRead) {
        Origin {
            Stream.of(account, work, unrepaired, checksum).forEach(Objects::requireNonNull);
        }
    }

    /**
     * The state of a copy when an update last read or wrote it. Only a change since then is an edit.
     *
     * @param actions the times, in milliseconds since 1970, of the action that the files agreed with and of the one
     *     that they were edited from, where those exist. Unlike a number, a time is not reused in a restored database
     */
    record LastRead(String checksum, List<Long> actions) {
        LastRead {
            Objects.requireNonNull(checksum);
            actions = List.copyOf(actions);
        }

        static LastRead of(String checksum, Stream<Entry> actions) {
            return new LastRead(
                    checksum, actions.map(one -> one.time().toEpochMilli()).toList());
        }

        /** The first of the actions that the database has. */
        Optional<Entry> base(RepairHistory history) {
            return actions.stream()
                    .flatMap(time -> find(time, history).stream())
                    .findFirst();
        }

        /** Whether files with this checksum are unchanged, and the database has their action. */
        boolean covers(String current, RepairHistory history) {
            return checksum.equals(current)
                    && (actions.isEmpty() || find(actions.getFirst(), history).isPresent());
        }

        private static Optional<Entry> find(long time, RepairHistory history) {
            return history.actions().stream()
                    .filter(one -> one.time().toEpochMilli() == time)
                    .findFirst();
        }
    }

    /** Recovers the bytes of sources that are not UTF-8, whose stored text lacks the letters that could not be decoded. */
    record Originals(Gradebook book, CourseFile course, String labId) {
        /** The submitted bytes if letters were lost and the database or the download has them; otherwise the text. */
        byte[] of(SourceFile file, Attempt attempt) throws IOException {
            byte[] text = file.text().getBytes(StandardCharsets.UTF_8);
            if (file.text().indexOf('\uFFFD') < 0) {
                return text;
            }
            // The database keeps a file only if its code is affected, and not only its comments.
            Optional<byte[]> original = find(file, book.store().leftOutFiles().of(attempt));
            return original.isPresent()
                    ? original.get()
                    : inDownload(file, attempt).orElse(text);
        }

        private Optional<byte[]> inDownload(SourceFile file, Attempt attempt) throws IOException {
            try (Downloads downloads = new Downloads(book, labId, Optional.of(course), Stream.of(attempt))) {
                Map<String, byte[]> sources = new TreeMap<>();
                for (Upload upload : downloads.of(attempt)) {
                    sources.putAll(
                            new Intake().sourceBytes(Downloads.revision(upload).orElse(upload.path())));
                }
                return find(file, sources);
            } catch (Rejected replaced) {
                return Optional.empty(); // The update reports an upload that can no longer be read.
            }
        }

        private static Optional<byte[]> find(SourceFile file, Map<String, byte[]> candidates) {
            return candidates.values().stream().filter(file::isReadFrom).findFirst();
        }
    }

    private record Settings(BigDecimal deduction, String reason) {}

    /** Opens a copy that {@link #write} has made. */
    static RepairCopy at(Path folder) throws IOException, UnusableDataException {
        String remedy = "; move the folder away, and get a new copy with `assay class update --repair LAB/STUDENT`";
        if (Files.notExists(folder.resolve(ORIGIN))) {
            throw new UnusableDataException("it has no file " + ORIGIN + " to say which attempt it repairs" + remedy);
        }
        String json = Files.readString(folder.resolve(ORIGIN));
        try {
            return new RepairCopy(folder, Objects.requireNonNull(JSON.fromJson(json, Origin.class)));
        } catch (RuntimeException damaged) {
            throw new UnusableDataException(ORIGIN + " is damaged" + remedy);
        }
    }

    /**
     * Writes a copy of an attempt, with its repair if it has one. The folder must not exist, and appears whole or not at all.
     *
     * @param earlier the uploads whose sources staff may need to complete it, oldest first
     */
    static RepairCopy write(
            Path folder,
            Attempt attempt,
            List<Attempt> earlier,
            RepairHistory history,
            List<String> reasons,
            Originals originals,
            Intake intake)
            throws IOException {
        ClassStore store = originals.book().store();
        Path draft = folder.resolveSibling(DRAFT);
        Folders.delete(draft);
        Path code = draft.resolve(CODE);
        Readers.STAFF.createFolders(code.resolve(SOURCE_ROOT));
        for (SourceFile file : store.submission(attempt.graded().digest())
                .map(SubmittedSources::files)
                .orElse(List.of())) {
            Path target = file.path().startsWith(SubmittedSources.TEST_ROOT) ? code : code.resolve(SOURCE_ROOT);
            for (String name : file.path().split("/", -1)) {
                target = target.resolve(UnpackedNames.isLegal(name) ? name : new FolderNames().of(name));
            }
            Files.createDirectories(target.getParent());
            Files.write(target, originals.of(file, attempt));
        }
        FolderNames names = new FolderNames();
        Map<String, byte[]> leftOut = new TreeMap<>();
        for (Attempt upload : earlier) {
            for (SourceFile file : store.submission(upload.graded().digest())
                    .map(SubmittedSources::files)
                    .orElse(List.of())) {
                leftOut.put("earlier-" + file.path(), originals.of(file, upload));
            }
        }
        leftOut.putAll(store.leftOutFiles().of(attempt));
        for (Map.Entry<String, byte[]> file : leftOut.entrySet()) {
            String name =
                    names.of(file.getKey().substring(Math.max(0, file.getKey().length() - MAX_NAME_CHARS)));
            Files.write(Files.createDirectories(draft.resolve("left-out")).resolve(name), file.getValue());
        }
        Settings settings = attempt.repair()
                .map(repair -> new Settings(BigDecimal.valueOf(repair.deduction(), 2), repair.reason()))
                .orElse(new Settings(BigDecimal.ZERO, ""));
        Files.writeString(draft.resolve(SETTINGS), JSON.toJson(settings) + "\n");
        Files.writeString(
                draft.resolve("README.txt"),
                "Uploaded as %s\n%s\n%s"
                        .formatted(
                                Wording.oneLine(attempt.source()),
                                reasons.stream()
                                        .map(reason -> "- " + reason + "\n")
                                        .collect(Collectors.joining()),
                                INSTRUCTIONS));
        String unrepaired = attempt.repair().isPresent()
                ? attempt.digest()
                : receive(intake, code).sources().map(SubmittedSources::digest).orElse("");
        String checksum = checksum(draft);
        // A repair that has no score yet is not part of the attempt, and so is not in the copy.
        LastRead state = LastRead.of(checksum, attempt.repair().flatMap(_ -> history.current()).stream());
        Origin origin = new Origin(attempt.stored().account(), attempt.work(), unrepaired, checksum, state);
        Files.writeString(draft.resolve(ORIGIN), JSON.toJson(origin));
        return new RepairCopy(Files.move(draft, folder), origin);
    }

    /** Stores a state in the copy, whole or not at all. */
    void remember(LastRead state) throws IOException {
        Origin next = new Origin(origin.account(), origin.work(), origin.unrepaired(), origin.checksum(), state);
        Path draft = Files.writeString(folder.resolve(ORIGIN_DRAFT), JSON.toJson(next));
        Files.move(draft, folder.resolve(ORIGIN), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Moves the folder away first, because a partly deleted copy would look edited. */
    void delete() throws IOException {
        Folders.delete(folder.resolveSibling(DRAFT));
        Folders.delete(Files.move(folder, folder.resolveSibling(DRAFT)));
    }

    Optional<LastRead> lastRead() {
        return Optional.ofNullable(origin.lastRead());
    }

    /** Whether any file has been changed, added or removed since the copy was written. */
    boolean isEdited() throws IOException {
        return !checksum().equals(origin.checksum());
    }

    String checksum() throws IOException {
        return checksum(folder.toRealPath());
    }

    private static String checksum(Path folder) throws IOException {
        SortedMap<String, String> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(
                            one -> Files.isRegularFile(one) && !one.endsWith(ORIGIN) && !one.endsWith(ORIGIN_DRAFT))
                    .toList()) {
                digests.put(
                        folder.relativize(file).toString().replace('\\', '/'), Sha256.hex(Files.readAllBytes(file)));
            }
        }
        return Sha256.hex(digests.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The repair that the copy states. Its sources are stored.
     *
     * @param maxPoints the assignment's, in hundredths
     */
    Decision.Repair read(String labId, int maxPoints, ClassStore store, Intake intake)
            throws IOException, UnusableDataException {
        Intake.Received code = receive(intake, folder.resolve(CODE));
        String digest = code.sources().map(SubmittedSources::digest).orElse("");
        if (digest.equals(origin.unrepaired())) {
            return Decision.Repair.none(labId, origin.account(), origin.work());
        }
        Settings settings = settings(BigDecimal.valueOf(maxPoints, 2));
        store.keep(code.sources()
                .orElseThrow(
                        () -> new UnusableDataException(code.report().doubts().getFirst())));
        return new Decision.Repair(
                labId,
                origin.account(),
                origin.work(),
                digest,
                settings.deduction().movePointRight(2).intValueExact(),
                settings.reason(),
                code.report().doubts());
    }

    private Settings settings(BigDecimal max) throws IOException, UnusableDataException {
        if (Files.notExists(folder.resolve(SETTINGS))) {
            return new Settings(BigDecimal.ZERO, "");
        }
        String form =
                "%s must look like {\"deduction\": 2.5, \"reason\": \"Wrong package.\"}, with a deduction from 0 to %s"
                        .formatted(SETTINGS, max.stripTrailingZeros().toPlainString());
        try {
            JsonObject json =
                    JSON.fromJson(TextFile.read(folder.resolve(SETTINGS)).text(), JsonObject.class);
            Settings stated = JSON.fromJson(json, Settings.class);
            if (stated == null
                    || stated.deduction() == null
                    || !Set.of("deduction", "reason").containsAll(json.keySet())
                    || stated.deduction().signum() < 0
                    || stated.deduction().compareTo(max) > 0
                    || stated.deduction().stripTrailingZeros().scale() > 2) {
                throw new UnusableDataException(form);
            }
            return new Settings(
                    stated.deduction(), Objects.toString(stated.reason(), "").strip());
        } catch (TextFile.Refused e) {
            throw new UnusableDataException(e.getMessage());
        } catch (JsonParseException malformed) {
            throw new UnusableDataException(form);
        }
    }

    private static Intake.Received receive(Intake intake, Path code) throws IOException {
        try {
            return intake.receive(code.toAbsolutePath().toString());
        } catch (Rejected missing) {
            throw new IOException(missing.getMessage(), missing);
        }
    }
}
