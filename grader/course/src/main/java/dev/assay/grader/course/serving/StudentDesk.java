package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.DailyLimit;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.serving.UploadState.State;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.write.feedback.FeedbackRecord;
import dev.assay.grader.course.write.feedback.FeedbackSettings;
import dev.assay.grader.course.write.feedback.GradeExplanation;
import dev.assay.grader.course.write.feedback.GradedFiles;
import dev.assay.grader.course.write.feedback.StudentFeedback;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.Headline;
import dev.assay.grader.reports.html.HtmlReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers what a member asks about assignments and uploads. Every answer is filtered for its reader, and is empty both if
 * the thing does not exist and if they may not know of it. Every method throws a {@link StoreException} if the database
 * fails.
 */
public final class StudentDesk {
    /** A score that another process has stored wakes nobody up. */
    private static final Duration MAX_SLEEP = Duration.ofSeconds(5);

    private final Supplier<CourseView> views;
    private final ClassStore store;
    private final GradingLoop grading;
    private final InstantSource clock;

    /**
     * An upload that a reader may see.
     *
     * @param work that of the student for whom it is shown; empty for a trial
     * @param isLimited whether the reader must not see its hidden results yet
     */
    private record Visible(
            CourseView view,
            ServedLab lab,
            ServerUpload upload,
            StoredResults results,
            Optional<LabWork> work,
            boolean isLimited) {

        static Visible toStudent(CourseView view, LabWork work, ServerUpload upload) {
            boolean isLimited = work.limit()
                    .filter(limit -> limit.hides(upload.sourceDigest()))
                    .isPresent();
            return new Visible(view, work.lab, upload, work.results, Optional.of(work), isLimited);
        }

        /** When its stored score appears; empty if it has none. */
        Optional<Instant> shownAt() {
            return results.stored(upload).map(found -> found.shownAt(upload, isLimited));
        }

        Optional<Scorecard> card() {
            return results.of(upload, isLimited)
                    .map(found -> lab.audience().of(found.card().get(), lab.manifest()))
                    .map(card -> isLimited ? PublicResults.of(card) : card);
        }
    }

    StudentDesk(Supplier<CourseView> views, ClassStore store, GradingLoop grading, InstantSource clock) {
        this.views = views;
        this.store = store;
        this.grading = grading;
        this.clock = clock;
    }

    /** The assignments that a member may know of, in the order of the course file. Staff get their own trials. */
    public List<AssignmentState> assignments(Member reader) {
        CourseView view = views.get();
        return assignments(view, reader, view.labs().keySet());
    }

    /** One of the {@link #assignments}. */
    public Optional<AssignmentState> assignment(Member reader, String labId) {
        return assignments(views.get(), reader, List.of(labId)).stream().findFirst();
    }

    private List<AssignmentState> assignments(CourseView view, Member reader, Collection<String> names) {
        Instant now = clock.instant();
        Stream<ServedLab> labs = names.stream().flatMap(name -> view.lab(reader, name, now).stream());
        if (reader instanceof Member.Staff) {
            return labs.map(lab -> forStaff(view, reader, lab, now)).toList();
        }
        return work(view, reader, now)
                .map(all -> labs.map(lab -> forStudent(view, reader, all, lab)).toList())
                .orElse(List.of());
    }

    private Optional<StudentWork> work(CourseView view, Member reader, Instant now) {
        return view.student(reader).map(person -> new StudentWork(view, store, person, now));
    }

    private AssignmentState forStudent(CourseView view, Member reader, StudentWork all, ServedLab lab) {
        LabWork work = all.in(lab);
        Optional<String> whyClosed = UploadDesk.whyClosed(view, reader, lab).or(() -> all.whyTooLate(lab));
        Optional<DailyLimit> limit =
                work.limit().filter(_ -> view.course().uploads(lab.name()).isPresent());
        return new AssignmentState(
                lab.name(),
                title(view, lab),
                work.mark.basis().deadline().map(time -> time.atZone(view.zone(lab.name()))),
                all.freeDaysLeft(),
                limit.map(DailyLimit::left).orElse(AssignmentState.UNLIMITED),
                limit.flatMap(DailyLimit::nextSlotAt),
                view.ledger().group(lab.name(), work.student),
                view.course().publications().get(lab.name()).howToSubmit(),
                whyClosed,
                whyClosed.isPresent() ? Optional.empty() : all.lateCost(lab),
                work.visibleUploads().reversed().stream()
                        .map(one -> state(Visible.toStudent(view, work, one)))
                        .toList(),
                all.countingUpload(lab).map(ServerUpload::id),
                all.grade(lab)
                        .map(mark -> new AssignmentState.Grade(
                                StoredScore.points(mark.points().orElseThrow()),
                                StoredScore.points(mark.lab().maxPoints()),
                                GradeExplanation.sentences(mark),
                                mark.basis().comments().size())));
    }

    private AssignmentState forStaff(CourseView view, Member reader, ServedLab lab, Instant now) {
        StoredResults results = new StoredResults(view, store, lab, now);
        return new AssignmentState(
                lab.name(),
                title(view, lab),
                Optional.ofNullable(view.term().policy().due().get(lab.name())),
                Optional.empty(),
                AssignmentState.UNLIMITED,
                Optional.empty(),
                Optional.empty(),
                view.course().publications().get(lab.name()).howToSubmit(),
                UploadDesk.whyClosed(view, reader, lab),
                Optional.empty(),
                store.uploads().of(lab.name(), List.of(reader.key())).reversed().stream()
                        .map(one -> state(new Visible(view, lab, one, results, Optional.empty(), false)))
                        .toList(),
                Optional.empty(),
                Optional.empty());
    }

    private static String title(CourseView view, ServedLab lab) {
        return view.term().settings(lab.name()).titleOf(lab.name(), lab.manifest());
    }

    /** An upload of the reader or their group, or one that they may mark. No daily limit applies to staff. */
    public Optional<UploadState> upload(Member reader, String id) {
        return find(reader, id).map(this::state);
    }

    /**
     * Like {@link #upload}, but waits until it has a result, for at most this real time. An interrupt ends the wait, and
     * stays set.
     */
    public Optional<UploadState> await(Member reader, String id, Duration most) {
        long end = System.nanoTime() + most.toNanos();
        Optional<String> account = store.uploads().find(id).map(ServerUpload::account);
        while (account.isPresent()) {
            CountDownLatch change = grading.nextChange(account.get());
            Optional<Visible> visible = find(reader, id);
            Optional<UploadState> state = visible.map(this::state);
            long leftNanos = end - System.nanoTime();
            boolean isPending = state.filter(one -> one.state() == State.WAITING || one.state() == State.DELAYED)
                    .isPresent();
            if (!isPending || leftNanos <= 0) {
                return state;
            }
            Duration sleep = visible.flatMap(Visible::shownAt)
                    .map(time -> Duration.between(clock.instant(), time))
                    .filter(left -> left.compareTo(MAX_SLEEP) < 0)
                    .orElse(MAX_SLEEP);
            try {
                var _ = change.await(Math.min(leftNanos, sleep.toNanos()), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return state;
            }
        }
        return Optional.empty();
    }

    /** An upload's report as a page without scripts; empty until it has a result. If limited, it has the public tests. */
    public Optional<byte[]> report(Member reader, String id) {
        return find(reader, id).flatMap(one -> one.card().map(card -> report(one, card)));
    }

    private byte[] report(Visible one, Scorecard card) {
        ServedLab lab = one.lab();
        GradeKey key = one.results().stored(one.upload()).orElseThrow().key();
        Map<String, TraceFile> traces =
                lab.audience().of(card, store.recordings().of(key));
        if (one.isLimited()) {
            String why =
                    "The daily limit is reached, so this report has only the public tests. The upload still counts.";
            var summary = new GradeSummary(new Headline.NoGrade("not shown yet"), List.of(why), Set.of());
            return HtmlReport.bytes(card, sources(one.upload()), traces, summary);
        }
        Scorecard scaled = one.view().term().settings(lab.name()).shown(lab.name(), lab.manifest(), card);
        return HtmlReport.bytes(scaled, sources(one.upload()), traces);
    }

    /** One of an upload's {@linkplain UploadState#files files}, counted from 0. */
    public Optional<SourceFile> file(Member reader, String id, int number) {
        return find(reader, id)
                .map(one -> sources(one.upload()))
                .filter(files -> number >= 0 && number < files.size())
                .map(files -> files.get(number));
    }

    private List<SourceFile> sources(ServerUpload upload) {
        return store.submission(upload.sourceDigest())
                .map(SubmittedSources::files)
                .orElse(List.of());
    }

    /** The report that explains a student's {@linkplain AssignmentState#grade grade}; empty without a graded attempt. */
    public Optional<byte[]> gradeReport(Member reader, String labId) {
        return feedbackFile(reader, labId, StudentFeedback.PAGE);
    }

    /** The student's code with the markers' comments, as a page without scripts; empty unless their grade has comments. */
    public Optional<byte[]> review(Member reader, String labId) {
        return feedbackFile(reader, labId, StudentFeedback.REVIEW);
    }

    private Optional<byte[]> feedbackFile(Member reader, String labId, String name) {
        CourseView view = views.get();
        Instant now = clock.instant();
        return view.lab(reader, labId, now)
                .flatMap(lab -> work(view, reader, now)
                        .flatMap(all -> all.grade(lab))
                        .flatMap(mark -> FeedbackRecord.of(
                                mark,
                                new FeedbackSettings(
                                        lab.manifest(),
                                        lab.audience(),
                                        lab.inputs().graderVersion())))
                        .map(feedback -> feedback.render(store).files().items().get(name))
                        .map(Bundle.Item::bytes));
    }

    /** The only way from an id to an upload. */
    private Optional<Visible> find(Member reader, String id) {
        CourseView view = views.get();
        Instant now = clock.instant();
        return store.uploads()
                .find(id)
                .flatMap(upload -> view.lab(reader, upload.labId(), now).flatMap(lab -> switch (reader) {
                    case Member.Staff staff -> forMarker(view, staff, lab, upload, now);
                    case Member.Student _ ->
                        work(view, reader, now)
                                .map(all -> all.in(lab))
                                .flatMap(work -> work.visibleUploads().stream()
                                        .filter(one -> one.id().equals(id))
                                        .findFirst()
                                        .map(one -> Visible.toStudent(view, work, one)));
                }));
    }

    private Optional<Visible> forMarker(
            CourseView view, Member.Staff staff, ServedLab lab, ServerUpload upload, Instant now) {
        Optional<LabWork> work = view.ledger().recipients(lab.name(), upload.account()).stream()
                .filter(person -> view.members().mayMark(staff, lab.name(), person.id()))
                .findFirst()
                .map(person -> new LabWork(view, store, lab, person, now));
        if (work.isEmpty() && !staff.isInstructor()) {
            return Optional.empty();
        }
        return Optional.of(new Visible(view, lab, upload, new StoredResults(view, store, lab, now), work, false));
    }

    private UploadState state(Visible one) {
        ServerUpload upload = one.upload();
        Optional<Scorecard> card = one.card();
        State state;
        if (card.isPresent()) {
            state = one.isLimited() ? State.LIMITED : State.GRADED;
        } else {
            state = grading.isDelayed(upload) ? State.DELAYED : State.WAITING;
        }
        boolean isLimited = state == State.LIMITED;
        return new UploadState(
                upload.id(),
                upload.labId(),
                one.view().nameOf(upload.account()),
                upload.receivedAt(),
                upload.sha256(),
                upload.files(),
                notes(one),
                state,
                isLimited ? one.work().flatMap(LabWork::limit).flatMap(DailyLimit::nextSlotAt) : Optional.empty(),
                isLimited ? Optional.empty() : card,
                isLimited ? card : Optional.empty());
    }

    /** None of these depends on a test's result, or shows that a result exists before it appears. */
    private static List<String> notes(Visible one) {
        ServerUpload upload = one.upload();
        List<String> notes = new ArrayList<>();
        if (upload.isTrial()) {
            notes.add("This is a trial, which gets no grade.");
        }
        upload.byStaff().ifPresent(_ -> notes.add("Course staff uploaded this for you."));
        if (upload.files().isEmpty()) {
            notes.add("It has no Java sources that can be graded.");
        }
        if (!upload.designDigest().isEmpty()) {
            notes.add("Its design answer is stored.");
        }
        one.work().ifPresent(work -> {
            Optional<Attempt> attempt = work.attemptOf(upload)
                    .filter(_ -> one.results().of(upload, one.isLimited()).isPresent());
            int days = work.daysLate(attempt.flatMap(Attempt::submittedAt).orElse(upload.receivedAt()));
            if (days > 0) {
                boolean isTooLate = one.view().term().isTooLate(upload.labId(), days);
                notes.add("It is %s late%s."
                        .formatted(Wording.count(days, "day"), isTooLate ? ", which is too late to count" : ""));
            }
            if (attempt.filter(work::lacksAllClasses).isPresent()) {
                notes.add("It has none of the assigned classes, so it replaces no attempt that can be graded.");
            }
            attempt.flatMap(Attempt::withdrawal).ifPresent(_ -> notes.add("Course staff have withdrawn it."));
            attempt.map(GradedFiles::remarksAboutCode)
                    .ifPresent(remarks -> remarks.forEach(remark -> notes.add("Upload: " + remark + ".")));
        });
        return notes;
    }
}
