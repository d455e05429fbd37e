package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.ClassStore.Filed;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.Student;
import dev.assay.grader.course.feedback.FolderNames;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.questions.Questioner.NothingToAsk;
import dev.assay.grader.questions.format.QuestionFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/**
 * The questions to a whole class: for each student a sheet about the submission that counts, and apart from that a key;
 * for platforms one file with all quizzes. The same store, lab, count and key give the same bytes.
 *
 * @param files all of it, by path
 * @param students how many are asked something
 * @param silent students who are asked nothing, and why
 */
public record ClassQuestions(Bundle files, int students, Map<Student, String> silent) {
    private static final String STUDENTS = "students/";
    private static final String KEYS = "keys/";

    /** What one student is asked. */
    private sealed interface Asked {
        record Sheet(Student student, QuestionSheet sheet) implements Asked {}

        record Nothing(Student student, String why) implements Asked {}
    }

    /**
     * Asks everybody.
     *
     * @param questioner asks about the lab of the marks
     * @param key a secret of the course; the student's id is added
     * @param count how many questions are wanted for each
     * @param progress is told whose turn it is, and how many were before
     */
    public static ClassQuestions of(
            ClassStore store,
            List<Mark> marks,
            Questioner questioner,
            String key,
            int count,
            Collection<QuestionFormat> formats,
            ObjIntConsumer<Student> progress) {
        // A student for each processor: one child that stays busy costs less than several that each have to warm up.
        int processors = Runtime.getRuntime().availableProcessors();
        int childrenEach = Math.max(1, processors / Math.max(1, marks.size()));
        AtomicInteger begun = new AtomicInteger();
        List<Asked> all = Parallel.map(marks, processors, mark -> {
            Student student = mark.student();
            Optional<Filed> grade;
            Optional<SubmittedSources> submission;
            synchronized (begun) {
                progress.accept(student, begun.getAndIncrement());
                grade = mark.filed(store);
                submission = grade.flatMap(filed -> store.submission(filed.key().submission()));
            }
            try {
                SubmittedSources code = submission.orElseThrow(() -> new NothingToAsk("no submission"));
                return new Asked.Sheet(student, questioner.ask(
                        code, student.name(), key + '\n' + student.id(), count, grade.flatMap(ClassQuestions::failed),
                        childrenEach));
            } catch (NothingToAsk nothing) {
                return new Asked.Nothing(student, nothing.getMessage());
            }
        });
        return written(all, formats);
    }

    /** Ids of the tests that have failed by a grade; empty if none has been run for it. */
    private static Optional<Set<String>> failed(Filed grade) {
        return Optional.of(StoredScore.read(grade.scoreJson()))
                .filter(StoredScore::isGraded)
                .map(score -> score.tests().stream()
                        .filter(StoredScore.Test::hasFailed)
                        .map(StoredScore.Test::id)
                        .collect(Collectors.toSet()));
    }

    private static ClassQuestions written(List<Asked> all, Collection<QuestionFormat> formats) {
        Bundle files = new Bundle();
        FolderNames folders = new FolderNames();
        List<QuestionSheet> sheets = new ArrayList<>();
        Map<Student, String> silent = new LinkedHashMap<>();
        for (Asked asked : all) {
            switch (asked) {
                case Asked.Nothing(Student student, String why) -> silent.put(student, why);
                case Asked.Sheet(Student student, QuestionSheet sheet) -> {
                    String folder = folders.of(student.id());
                    formats.stream().filter(QuestionFormat::isForPeople).forEach(format -> {
                        files.add(STUDENTS + folder + "/questions." + format.ending(), format.questions(sheet));
                        files.add(KEYS + folder + "." + format.ending(), format.key(sheet));
                    });
                    sheets.add(sheet);
                }
            }
        }
        for (QuestionFormat format : formats) {
            if (!format.isForPeople() && !sheets.isEmpty()) {
                files.add("quizzes." + format.ending(), format.quiz(sheets));
            }
        }
        return new ClassQuestions(files, sheets.size(), silent);
    }
}
