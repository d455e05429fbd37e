package dev.assay.grader.course.serving;

import dev.assay.grader.core.Grader;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Accepts uploads. An upload is on disk before it is answered with {@link Answer.Stored}. If the machine or the database
 * fails, a method throws a {@link StoreException} or an {@link UncheckedIOException}, and the client may retry.
 */
public final class UploadDesk {
    /** The size of the largest archive. The lab's own limits on its sources apply in addition. */
    public static final int MAX_BYTES = 10 << 20;

    /** How many uploads one account may make in 24 hours, for all assignments together. */
    public static final int MAX_PER_DAY = 100;

    /** Reading an archive takes memory, and a rush must not take all of it. */
    private static final int MAX_OPEN_ARCHIVES = 4;

    private static final Duration MAX_OVERTAKING = Duration.ofMinutes(1);

    private final Supplier<CourseView> views;
    private final ClassStore store;
    private final Grader grader;
    private final StudentDesk students;
    private final Runnable onStored;
    private final InstantSource clock;
    private final Semaphore openArchives = new Semaphore(MAX_OPEN_ARCHIVES, true);

    /** One lock for each account, so that a double click is one upload. */
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    /** When the machine or the database failed to store an upload, unless one has been stored since. */
    private volatile Optional<Instant> failedAt = Optional.empty();

    /** What became of an upload. */
    public sealed interface Answer {
        /** It is stored. A retry stores nothing, and gets the earlier upload. */
        record Stored(UploadState upload, boolean isRetry) implements Answer {}

        /** It is late, and nothing was stored. The cost is a few sentences. */
        record NeedsConfirmation(String cost) implements Answer {}

        /** Nothing was stored. */
        record Refused(Reason reason, String message) implements Answer {}
    }

    /** Why an upload is refused. */
    public enum Reason {
        NOT_FOUND,
        CLOSED,
        TOO_MANY,
        MALFORMED
    }

    /** An upload before it is stored. The account is its owner's, who is not the sender if staff upload for a student. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Request(
            Member sender,
            Member owner,
            String labId,
            byte[] zip,
            Instant time,
            Optional<String> idempotencyKey,
            boolean confirmsLate,
            Optional<ServerUpload.ByStaff> byStaff) {}

    UploadDesk(
            Supplier<CourseView> views,
            ClassStore store,
            Grader grader,
            StudentDesk students,
            Runnable onStored,
            InstantSource clock) {
        this.views = views;
        this.store = store;
        this.grader = grader;
        this.students = students;
        this.onStored = onStored;
        this.clock = clock;
    }

    /** Accepts a member's own upload, whose last byte has just arrived. */
    public Answer accept(
            Member uploader, String labId, byte[] zip, Optional<String> idempotencyKey, boolean confirmsLate) {
        return accept(uploader, labId, zip, clock.instant(), idempotencyKey, confirmsLate);
    }

    /**
     * Accepts a member's own upload. An instructor's is a trial.
     *
     * @param time when its last byte arrived, by the server's clock
     * @param idempotencyKey the client's name for this request; repeating it gives the earlier upload
     * @param confirmsLate whether the student accepts the cost of being late
     */
    public Answer accept(
            Member uploader,
            String labId,
            byte[] zip,
            Instant time,
            Optional<String> idempotencyKey,
            boolean confirmsLate) {
        return accept(
                new Request(uploader, uploader, labId, zip, time, idempotencyKey, confirmsLate, Optional.empty()));
    }

    /** Accepts an upload that an instructor makes for a student. It counts as submitted at {@code time}. */
    public Answer acceptFor(
            Member.Staff instructor, String studentId, String labId, byte[] zip, Instant time, String reason) {
        CourseView view = views.get();
        Optional<Member> student = view.ledger()
                .classList()
                .withId(studentId)
                .flatMap(person -> view.members().withKey(person.key()));
        Instant now = clock.instant();
        if (!instructor.isInstructor() || student.isEmpty()) {
            return new Answer.Refused(Reason.NOT_FOUND, "The class list has no student with this id.");
        } else if (reason.isBlank()) {
            return new Answer.Refused(Reason.MALFORMED, "State why you upload for the student.");
        } else if (time.isAfter(now) || !time.isAfter(Instant.EPOCH)) {
            return new Answer.Refused(Reason.MALFORMED, "The time must be between 1970 and now.");
        }
        var byStaff = new ServerUpload.ByStaff(
                instructor.id(), reason.replace('\0', ' ').strip(), now);
        return accept(
                new Request(instructor, student.get(), labId, zip, time, Optional.empty(), true, Optional.of(byStaff)));
    }

    /** Why a member cannot upload for an assignment that they can see; empty if they can. */
    static Optional<String> whyClosed(CourseView view, Member owner, ServedLab lab) {
        if (view.objection().isPresent()) {
            return Optional.of("This server accepts no uploads until the instructor has corrected its settings.");
        } else if (owner instanceof Member.Staff staff) {
            return staff.isInstructor() ? Optional.empty() : Optional.of("Only instructors can try an assignment.");
        } else if (view.course().uploads(lab.name()).isEmpty()) {
            return Optional.of("This assignment is not submitted here.");
        }
        return Optional.empty();
    }

    private Answer accept(Request request) {
        CourseView view = views.get();
        Optional<ServedLab> lab = view.lab(request.sender(), request.labId(), clock.instant());
        if (lab.isEmpty() || view.members().withKey(request.owner().key()).isEmpty()) {
            return new Answer.Refused(Reason.NOT_FOUND, "This course has no such assignment.");
        }
        Optional<String> whyClosed = whyClosed(view, request.owner(), lab.get());
        if (whyClosed.isPresent()) {
            return new Answer.Refused(Reason.CLOSED, whyClosed.get());
        }
        byte[] zip = request.zip();
        if (zip.length > MAX_BYTES) {
            return new Answer.Refused(Reason.MALFORMED, "An upload may have at most %d MB.".formatted(MAX_BYTES >> 20));
        } else if (zip.length < 2 || zip[0] != 'P' || zip[1] != 'K') {
            return new Answer.Refused(Reason.MALFORMED, "The upload is not a zip file.");
        }
        synchronized (locks.computeIfAbsent(request.owner().key(), _ -> new Object())) {
            try {
                return decide(view, lab.get(), request, read(lab.get(), zip));
            } catch (Rejected unreadable) {
                // Its message names the server's temporary file.
                return new Answer.Refused(Reason.MALFORMED, "The upload is not a zip file with Java sources.");
            } catch (StoreException | UncheckedIOException failure) {
                failedAt = Optional.of(clock.instant());
                throw failure;
            }
        }
    }

    /** Whether the latest upload could not be stored, and arrived after this time. */
    boolean hasFailedSince(Instant time) {
        return failedAt.filter(time::isBefore).isPresent();
    }

    private interface Reading<T> {
        T of(Intake intake, String file) throws Rejected, IOException;
    }

    private Intake.Received read(ServedLab lab, byte[] zip) throws Rejected {
        return read(lab, zip, (intake, file) -> store.keepingTexts(intake).receive(file));
    }

    /** Lacking a document is no change, because {@code assay submit} sends no report. */
    private boolean addsDocuments(ServedLab lab, byte[] zip, ServerUpload earlier) throws Rejected {
        if (earlier.sha256().equals(Sha256.hex(zip))) {
            return false;
        }
        Reading<Collection<byte[]>> documents =
                (intake, file) -> intake.documents(file, true).files().values();
        Collection<byte[]> stored = read(lab, store.uploads().archive(earlier.id()), documents);
        return read(lab, zip, documents).stream()
                .anyMatch(one -> stored.stream().noneMatch(old -> Arrays.equals(one, old)));
    }

    private <T> T read(ServedLab lab, byte[] zip, Reading<T> reading) throws Rejected {
        openArchives.acquireUninterruptibly();
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Path file = Files.write(temporary.folder().resolve("upload.zip"), zip);
            return reading.of(grader.intake(lab.assignment().lab()), file.toString());
        } catch (IOException | DiskFailure e) {
            throw new UncheckedIOException(new IOException("an upload cannot be unpacked: " + e.getMessage(), e));
        } finally {
            openArchives.release();
        }
    }

    /** A retry comes before every refusal, so that a client that has missed its receipt always gets it. */
    private Answer decide(CourseView view, ServedLab lab, Request request, Intake.Received received) throws Rejected {
        String account = request.owner().key();
        Optional<StudentWork> all =
                view.student(request.owner()).map(person -> new StudentWork(view, store, person, request.time()));
        List<ServerUpload> earlier = all.map(one -> one.in(lab).uploads())
                .orElseGet(() -> store.uploads().of(lab.name(), List.of(account)));
        ServerUpload row = row(request, received, earlier);

        Optional<ServerUpload> sameKey =
                request.idempotencyKey().flatMap(key -> store.uploads().withKey(lab.name(), account, key));
        if (sameKey.isPresent()) {
            return isSameWork(sameKey.get(), row)
                    ? stored(request, sameKey.get(), true)
                    : new Answer.Refused(Reason.MALFORMED, "This idempotency key was used for other files.");
        }
        Optional<ServerUpload> latest = all.isPresent()
                ? all.get().in(lab).latest()
                : earlier.reversed().stream().findFirst();
        // Staff may upload the same files with an earlier time, which is the point of their upload.
        Optional<ServerUpload> repeated = request.byStaff().isEmpty()
                ? latest
                : earlier.stream()
                        .filter(one -> one.receivedAt().equals(row.receivedAt()))
                        .findFirst();
        if (repeated.isPresent()
                && isSameWork(repeated.get(), row)
                && !addsDocuments(lab, request.zip(), repeated.get())) {
            return stored(request, repeated.get(), true);
        }

        Optional<String> tooLate = all.filter(_ -> request.byStaff().isEmpty()).flatMap(one -> one.whyTooLate(lab));
        if (tooLate.isPresent()) {
            return new Answer.Refused(Reason.CLOSED, tooLate.get());
        }
        Instant dayAgo = request.time().minus(Duration.ofDays(1));
        if (request.byStaff().isEmpty() && store.uploads().countSince(account, dayAgo) >= MAX_PER_DAY) {
            return new Answer.Refused(
                    Reason.TOO_MANY,
                    "You have made %d uploads in 24 hours, which is the limit.".formatted(MAX_PER_DAY));
        }
        if (row.isTrial() && received.sources().isEmpty()) {
            return new Answer.Refused(
                    Reason.MALFORMED,
                    "There is nothing to try. "
                            + String.join(" ", received.report().doubts()));
        }
        Optional<String> cost = request.confirmsLate() ? Optional.empty() : all.flatMap(one -> one.lateCost(lab));
        if (cost.isPresent()) {
            boolean keepsCode = latest.filter(one -> hasSameSources(one, row)).isPresent();
            return new Answer.NeedsConfirmation(
                    keepsCode
                            ? "Your design answer is late. Your code is unchanged, so it keeps its time."
                            : cost.get());
        }

        received.sources().ifPresent(store::keep);
        ServerUpload added = store.uploads().add(row, request.zip());
        failedAt = Optional.empty();
        onStored.run();
        return stored(request, added, false);
    }

    private static ServerUpload row(Request request, Intake.Received received, List<ServerUpload> earlier) {
        return new ServerUpload(
                UUID.randomUUID().toString(),
                request.labId(),
                request.owner().key(),
                request.byStaff().isPresent() ? request.time() : inOrder(request.time(), earlier),
                Sha256.hex(request.zip()),
                received.sources().map(SubmittedSources::digest).orElse(""),
                received.report().design(),
                received.sources().stream()
                        .flatMap(sources -> sources.files().stream().map(SourceFile::path))
                        .toList(),
                request.idempotencyKey(),
                request.byStaff(),
                request.owner() instanceof Member.Staff,
                false,
                Optional.empty());
    }

    /**
     * An upload that a simultaneous one has overtaken follows it by a millisecond. Otherwise the last upload to be stored
     * would not be the last attempt, and could take the daily limit's slot from a result that has been shown.
     */
    private static Instant inOrder(Instant arrival, List<ServerUpload> earlier) {
        return earlier.stream()
                .map(one -> one.receivedAt().plusMillis(1))
                .filter(next -> next.isAfter(arrival) && next.isBefore(arrival.plus(MAX_OVERTAKING)))
                .max(Comparator.naturalOrder())
                .orElse(arrival);
    }

    private static boolean hasSameSources(ServerUpload one, ServerUpload other) {
        return !one.sourceDigest().isEmpty() && one.sourceDigest().equals(other.sourceDigest());
    }

    private static boolean isSameWork(ServerUpload one, ServerUpload other) {
        return one.sha256().equals(other.sha256())
                || (hasSameSources(one, other) && one.designDigest().equals(other.designDigest()));
    }

    private Answer stored(Request request, ServerUpload upload, boolean isRetry) {
        return students.upload(request.sender(), upload.id())
                .<Answer>map(state -> new Answer.Stored(state, isRetry))
                .orElseThrow(() -> new StoreException("the course changed while an upload was being stored", null));
    }
}
