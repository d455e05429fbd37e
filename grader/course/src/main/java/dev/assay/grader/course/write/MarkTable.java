package dev.assay.grader.course.write;

import static dev.assay.grader.course.write.CsvText.text;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.XmlText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes marks in the forms that programs and learning platforms read. Points are decimal numbers, a point a hundred
 * hundredths.
 */
public enum MarkTable {
    /** A row a mark, for spreadsheets and scripts. */
    CSV(Trait.SECTIONS_AND_PARTS) {
        @Override
        public String of(List<Mark> marks, Terms terms) {
            Function<Mark, Map<String, Integer>> parts = terms.parts().orElse(_ -> Map.of());
            List<String> ids = marks.stream().flatMap(mark -> parts.apply(mark).keySet().stream()).distinct().toList();
            return CsvText.of(
                    row(List.of("student", "name", "email", "lab", "points", "reached", "days_late", "free_days", "remark",
                            "max_points", "steps"),
                            terms.section().map(_ -> "section"), ids.stream().map("part_"::concat)),
                    marks.stream().map(mark -> row(List.of(
                            text(mark.student().id()),
                            text(mark.student().name()),
                            text(mark.student().email()),
                            text(mark.labId()),
                            mark.isExcused() ? "EX" : points(mark.points()),
                            points(Optional.of(mark.reached())),
                            "" + mark.daysLate(),
                            "" + mark.freeDays(),
                            mark.remark(),
                            points(Optional.of(mark.lab().maxPoints())),
                            mark.steps().stream().map(Step::describe).collect(Collectors.joining("; "))),
                            terms.section().map(section -> text(section.apply(mark.student()))),
                            ids.stream().map(parts.apply(mark)::get).map(one -> points(Optional.ofNullable(one))))));
        }

        private static List<String> row(List<String> cells, Optional<String> section, Stream<String> parts) {
            return Stream.concat(Stream.concat(cells.stream(), section.stream()), parts).toList();
        }
    },

    /** The same for programs. */
    JSON(Trait.SECTIONS_AND_PARTS) {
        @Override
        public String of(List<Mark> marks, Terms terms) {
            JsonArray all = new JsonArray();
            for (Mark mark : marks) {
                JsonObject one = new JsonObject();
                one.addProperty("student", mark.student().id());
                one.addProperty("lab", mark.labId());
                one.addProperty("points", mark.points().map(MarkTable::decimal).orElse(null));
                one.addProperty("reached", decimal(mark.reached()));
                one.addProperty("submittedAt", mark.submittedAt().map(Instant::toString).orElse(null));
                one.addProperty("daysLate", mark.daysLate());
                one.addProperty("freeDays", mark.freeDays());
                one.addProperty("excused", mark.isExcused());
                if (!mark.remark().isEmpty()) {
                    one.addProperty("remark", mark.remark());
                }
                one.addProperty("maxPoints", decimal(mark.lab().maxPoints()));
                one.addProperty("withheld", mark.basis().isWithheld());
                one.add(
                        "steps",
                        WRITER.toJsonTree(
                                mark.steps().stream().map(Step::describe).toList()));
                terms.section().ifPresent(section -> one.addProperty("section", section.apply(mark.student())));
                terms.parts().ifPresent(parts -> {
                    JsonObject byId = new JsonObject();
                    parts.apply(mark).forEach((id, points) -> byId.addProperty(id, decimal(points)));
                    one.add("parts", byId);
                });
                all.add(one);
            }
            return WRITER.toJson(all) + "\n";
        }
    },

    /**
     * What Moodle's import of grades takes; its page maps the columns. One row that it does not like ends the import of
     * all, and an empty grade deletes one that is there: so there is a row for everybody with a grade and an address.
     */
    MOODLE(Trait.ONE_LAB, Trait.OUT_OF) {
        @Override
        public String of(List<Mark> marks, Terms terms) {
            return CsvText.of(
                    List.of("Email address", "Grade", "Feedback comments"),
                    marks.stream().filter(mark -> mark.points().isPresent() && !mark.isMissing() && terms.isKnown(mark.student()))
                            .map(mark -> List.of(
                                    text(Terms.address(mark.student())),
                                    terms.scaled(mark).min(terms.outOf()).toPlainString(),
                                    html(mark.remark()))));
        }

        @Override
        public List<String> notes(List<Mark> marks, Terms terms) {
            List<String> notes = new ArrayList<>();
            note(notes, ZERO_OMITTED, marks.stream().filter(Mark::isMissing).map(mark -> mark.student().label()));
            long nameless = marks.stream().filter(mark -> !Terms.address(mark.student()).contains("@")).count();
            if (nameless > 0) {
                note(
                        notes,
                        ("%s no e-mail address, which Moodle needs to match a row, so the export omits them; add"
                                + " addresses with a classList or the lab's worksheet in the course file").formatted(
                                        Wording.count(nameless, "student") + (nameless == 1 ? " has" : " have")),
                        marks.stream().map(Mark::student).filter(one -> !Terms.address(one).contains("@")).map(Student::label));
            }
            note(notes, "omitted, because Moodle's list does not have their e-mail addresses", marks.stream()
                    .filter(mark -> Terms.address(mark.student()).contains("@") && !terms.isKnown(mark.student()))
                    .map(mark -> Terms.address(mark.student())));
            note(notes, "no final grade, so omitted; the grade in Moodle is unchanged", marks.stream()
                    .filter(mark -> mark.points().isEmpty() && terms.isKnown(mark.student()))
                    .map(mark -> "%s (%s)".formatted(mark.student().id(), mark.remark())));
            note(notes, "capped at Moodle's maximum of %s points".formatted(
                    terms.outOf().toPlainString()), marks.stream()
                    .filter(mark -> mark.points().isPresent() && terms.isKnown(mark.student())
                            && terms.scaled(mark).compareTo(terms.outOf()) > 0)
                    .map(mark -> "%s (%s)".formatted(mark.student().id(), terms.scaled(mark).toPlainString())));
            return notes;
        }
    },

    /**
     * Scores of the LTI service for assignments and grades, version 2: one to send for each student. A platform takes a
     * score only if its {@code timestamp} is later than that of the one it has, so that is the time of the export.
     */
    LTI(Trait.ONE_LAB) {
        @Override
        public String of(List<Mark> marks, Terms terms) {
            JsonArray all = new JsonArray();
            for (Mark mark : marks) {
                if (mark.points().isPresent() && !mark.isMissing()) {
                    JsonObject one = new JsonObject();
                    one.addProperty("userId", mark.student().id());
                    one.addProperty("scoreGiven", decimal(mark.points().get()));
                    one.addProperty("scoreMaximum", decimal(mark.lab().maxPoints()));
                    one.addProperty("timestamp", MILLIS.format(terms.time()));
                    one.addProperty("activityProgress", "Completed");
                    one.addProperty("gradingProgress", "FullyGraded");
                    one.addProperty("comment", mark.remark());
                    mark.submittedAt().ifPresent(time -> {
                        JsonObject submission = new JsonObject();
                        submission.addProperty("submittedAt", MILLIS.format(time));
                        one.add("submission", submission);
                    });
                    all.add(one);
                }
            }
            return WRITER.toJson(all) + "\n";
        }

        @Override
        public List<String> notes(List<Mark> marks, Terms terms) {
            SkippedStudents skipped = new SkippedStudents();
            marks.stream()
                    .filter(mark -> mark.points().isEmpty())
                    .forEach(mark -> skipped.add(
                            "no final grade, so omitted (%s)".formatted(mark.remark()), mark.student().label()));
            marks.stream().filter(Mark::isMissing).forEach(mark -> skipped.add(ZERO_OMITTED, mark.student().label()));
            return skipped.notes();
        }
    };

    /** Decides which options a format needs or takes. */
    public enum Trait {
        /** Holds the grades of one lab, so the instructor must name it. */
        ONE_LAB,
        /** Scales the points to {@link Terms#outOf}. */
        OUT_OF,
        /** Can include {@link Terms#section} and {@link Terms#parts}. */
        SECTIONS_AND_PARTS
    }

    /**
     * What a platform has to be told besides marks.
     *
     * @param time when the marks are made
     * @param outOf how many points the lab has there, more than 0
     * @param known addresses that the platform knows, in small letters; empty if nobody has listed them
     * @param section gives a student's sections; empty unless CSV and JSON include them
     * @param parts gives a grade's hundredths of a point by part; empty unless CSV and JSON include them
     */
    public record Terms(
            Instant time, BigDecimal outOf, Set<String> known, Optional<Function<Student, String>> section,
            Optional<Function<Mark, Map<String, Integer>>> parts) {
        /** Without sections and parts. */
        public Terms(Instant time, BigDecimal outOf, Set<String> known) {
            this(time, outOf, known, Optional.empty(), Optional.empty());
        }

        /** Copies the set. */
        public Terms {
            known = Set.copyOf(known);
        }

        private static String address(Student student) {
            return student.email().isEmpty() ? student.id() : student.email();
        }

        private boolean isKnown(Student student) {
            String address = address(student);
            return address.contains("@") && (known.isEmpty() || known.contains(address.toLowerCase(Locale.ROOT)));
        }

        private BigDecimal scaled(Mark mark) {
            BigDecimal scaled = mark.scaledTo(outOf).stripTrailingZeros();
            return scaled.scale() < 0 ? scaled.setScale(0) : scaled;
        }
    }

    private static final String ZERO_OMITTED = "the 0 for missing work is omitted, because it could replace a grade that you entered";

    /** ISO 8601 in UTC, always with milliseconds, as the service wants it. */
    private static final DateTimeFormatter MILLIS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final Gson WRITER = new GsonBuilder()
            .disableHtmlEscaping()
            .serializeNulls()
            .setFormattingStyle(FormattingStyle.PRETTY.withNewline("\n"))
            .create();

    private final Set<Trait> traits;

    MarkTable(Trait... traits) {
        this.traits = Set.of(traits);
    }

    /** Whether this format has the trait. */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** The marks as text; the same marks and terms give the same text. */
    public abstract String of(List<Mark> marks, Terms terms);

    /** What the instructor should know about that text, a sentence each. */
    public List<String> notes(List<Mark> marks, Terms terms) {
        return List.of();
    }

    private static void note(List<String> notes, String what, Stream<String> whom) {
        String all = whom.collect(Collectors.joining(", "));
        if (!all.isEmpty()) {
            notes.add(what + ": " + all);
        }
    }

    /** The command line's words for the formats that have all these traits, as in "csv, json or lti". */
    public static String words(Trait... traits) {
        return Stream.of(values()).filter(format -> format.traits.containsAll(List.of(traits)))
                .map(format -> format.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", ")).replaceFirst(", (\\w+)$", " or $1");
    }

    static BigDecimal decimal(int hundredths) {
        BigDecimal points = BigDecimal.valueOf(hundredths, 2).stripTrailingZeros();
        return points.scale() < 0 ? points.setScale(0) : points;
    }

    static String points(Optional<Integer> hundredths) {
        return hundredths.map(points -> decimal(points).toPlainString()).orElse("");
    }

    /** Moodle reads feedback comments as HTML. */
    static String html(String text) {
        return XmlText.escaped(text).replace("\n", "<br>");
    }
}
