package dev.assay.grader.course.serving;

import dev.assay.grader.input.io.Bundle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A generated term of uploads for a {@link ServedFixture}, with a model of its grades that shares no code with the
 * gradebook. Missing work gets 0.
 *
 * @param uploads oldest first
 */
record UploadTerm(boolean countsLast, List<Event> uploads) {
    static final List<String> STUDENTS = List.of("ada", "bo", "cy", "dee");
    static final int BROKEN = -1;

    private static final int DAY = 24 * 60;
    private static final List<Integer> POINTS = List.of(BROKEN, BROKEN, 40, 70, 100);
    private static final List<Integer> MINUTES =
            List.of(-2 * DAY, -60, -15, -14, -1, 0, 1, DAY - 20, DAY - 5, DAY + 1, 2 * DAY, 3 * DAY - 1, 3 * DAY + 1);

    /**
     * @param minute after the deadline
     * @param points or {@link #BROKEN}; equal points mean equal code
     */
    record Event(String student, int minute, int points, int design) {
        int daysLate() {
            return days(minute);
        }

        byte[] zip() {
            Bundle project = ServedFixture.project(points == BROKEN ? "broken" : "int points = %d;".formatted(points));
            return project.add("src/design/answer.md", "Design " + design + "\n")
                    .zipped();
        }

        boolean repeats(Event other) {
            return points == other.points && design == other.design;
        }
    }

    static UploadTerm generate(long seed) {
        Random random = new Random(seed);
        List<Event> uploads = new ArrayList<>();
        for (String student : STUDENTS) {
            int oneIn = 2 + random.nextInt(6);
            for (int minute : MINUTES) {
                if (random.nextInt(oneIn) == 0) {
                    uploads.add(
                            new Event(student, minute, POINTS.get(random.nextInt(POINTS.size())), random.nextInt(2)));
                }
            }
        }
        uploads.sort(Comparator.comparingInt(Event::minute));
        return new UploadTerm(seed % 2 == 0, uploads);
    }

    String courseFields() {
        return "'missing': 'zero', 'attempts': '%s',".formatted(countsLast ? "last" : "best");
    }

    /** Makes the uploads, and then moves the clock past the last late day. The last uploads are not graded. */
    void play(ServedFixture served) throws Exception {
        served.course().gradebook().store().uploads().beat(served.now());
        for (int i = 0; i < uploads.size(); i++) {
            Event one = uploads.get(i);
            served.setTime(ServedFixture.DUE.plus(Duration.ofMinutes(one.minute())));
            served.upload(one.student(), one.zip());
            if (i == uploads.size() / 2) {
                served.settle();
            }
        }
        served.setTime(ServedFixture.DUE.plus(Duration.ofDays(5)));
    }

    /** An upload that equals the student's latest is a retry. */
    List<Event> attempts(String student) {
        List<Event> attempts = new ArrayList<>();
        for (Event one : uploads) {
            if (one.student().equals(student) && (attempts.isEmpty() || !one.repeats(attempts.getLast()))) {
                attempts.add(one);
            }
        }
        return attempts;
    }

    /** The points by student, or "withheld". */
    Map<String, String> grades() {
        Map<String, String> grades = new TreeMap<>();
        STUDENTS.forEach(student -> grades.put(student, grade(attempts(student))));
        return grades;
    }

    private String grade(List<Event> attempts) {
        List<Event> inTime =
                attempts.stream().filter(one -> one.daysLate() <= 3).toList();
        List<Event> gradable =
                inTime.stream().filter(one -> one.points() != BROKEN).toList();
        if (gradable.isEmpty()) {
            return inTime.isEmpty() ? "0" : "withheld";
        }
        int grade = 0;
        for (Event one : gradable.reversed()) {
            if (countsLast && one.points() != gradable.getLast().points()) {
                break;
            }
            grade = Math.max(grade, worth(one.points(), one));
        }
        Event latest = attempts.getLast();
        boolean couldNotReact =
                latest.points() == BROKEN && latest.daysLate() <= 3 && days(latest.minute() + 15) > latest.daysLate();
        boolean matters = countsLast ? worth(100, latest) != grade : worth(100, latest) > grade;
        return couldNotReact && matters ? "withheld" : Integer.toString(grade);
    }

    /** The first late day is free. */
    private static int worth(int points, Event upload) {
        return points * (100 - 10 * Math.max(0, upload.daysLate() - 1)) / 100;
    }

    private static int days(int minute) {
        return Math.max(0, Math.ceilDiv(minute, DAY));
    }
}
