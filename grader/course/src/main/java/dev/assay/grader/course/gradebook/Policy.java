package dev.assay.grader.course.gradebook;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.assay.grader.course.TimeText;
import dev.assay.grader.lab.NearName;
import dev.assay.grader.lab.TextFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A course's rules about attempts and lateness (schema {@code assay/policy/v1}).
 *
 * @param attempts which of several attempts counts
 * @param grace so much later is not late
 * @param freeDays late days that a student may spend over the whole course, without a loss
 * @param mostFreeDays how many of them on one lab
 * @param lossPerDay what each other late day costs, in percent of what was reached, 0 to 100
 * @param mostDays attempts that are later than this do not count; free days are days, too
 * @param due when labs are due, by id; a lab that is not here is never late. Days are those of the time's zone: where
 *     clocks change, one has 23 or 25 hours
 * @param students exceptions, by the student's id
 */
public record Policy(
        Attempts attempts,
        Duration grace,
        int freeDays,
        int mostFreeDays,
        int lossPerDay,
        int mostDays,
        Map<String, ZonedDateTime> due,
        Map<String, Exceptions> students) {

    /** The {@code schema} of every policy that this grader reads. */
    public static final String SCHEMA = "assay/policy/v1";

    /** The best attempt counts, and nothing is ever late. */
    public static final Policy LENIENT =
            new Policy(Attempts.BEST, Duration.ZERO, 0, 0, 0, Integer.MAX_VALUE, Map.of(), Map.of());

    private static final int PERCENT = 100;

    /** Copies the maps. */
    public Policy {
        due = Collections.unmodifiableMap(new TreeMap<>(due));
        students = Collections.unmodifiableMap(new TreeMap<>(students));
    }

    /** Which of several attempts counts. */
    public enum Attempts {
        /** The one with the highest mark, lateness considered; of equal ones that with fewer late days. */
        BEST,
        /** The last one that is not too late. */
        LAST
    }

    /**
     * What is otherwise for one student.
     *
     * @param extraDays how many days later a lab is due, by its id
     * @param excused labs that do not count
     * @param extraCredit hundredths of a point to be added, by lab; more than 100 points in all are possible
     */
    public record Exceptions(Map<String, Integer> extraDays, Set<String> excused, Map<String, Integer> extraCredit) {
        /** Nothing is otherwise. */
        public static final Exceptions NONE = new Exceptions(Map.of(), Set.of(), Map.of());

        /** Copies the collections. */
        public Exceptions {
            extraDays = Map.copyOf(extraDays);
            excused = Set.copyOf(excused);
            extraCredit = Map.copyOf(extraCredit);
        }
    }

    /** What is otherwise for a student. */
    public Exceptions of(String studentId) {
        return students.getOrDefault(studentId, Exceptions.NONE);
    }

    /**
     * What the policy says of labs and students that nobody knows, a sentence each. Such a rule has no effect, and may be
     * a misspelled one.
     *
     * @param labs ids of all labs that there are
     * @param knownStudents ids of all who take the course
     */
    public List<String> unknown(Collection<String> labs, Collection<String> knownStudents) {
        SortedMap<String, String> placesByLab = new TreeMap<>();
        List<String> unknown = new ArrayList<>();
        students.forEach((student, exceptions) -> {
            if (!knownStudents.contains(student)) {
                unknown.add("students lists the unknown student \"%s\"%s".formatted(
                        student, NearName.question(student, knownStudents)));
            }
            Stream.of(exceptions.extraDays().keySet(), exceptions.excused(), exceptions.extraCredit().keySet())
                    .flatMap(Set::stream)
                    .forEach(lab -> placesByLab.put(lab, "students." + student));
        });
        due.keySet().forEach(lab -> placesByLab.put(lab, "due"));
        placesByLab.forEach((lab, place) -> {
            if (!labs.contains(lab)) {
                unknown.add("%s lists the unknown lab \"%s\"%s".formatted(
                        place, lab, NearName.question(lab, labs)));
            }
        });
        return unknown;
    }

    /** The policy cannot be used; the message names the file, the place in it and the way out. */
    public static final class Unfit extends Exception {
        private static final long serialVersionUID = 1;

        Unfit(String message) {
            super(message);
        }
    }

    /**
     * Reads a policy.
     *
     * @throws Unfit if it is not there, is no JSON, or says something that makes no sense
     */
    public static Policy read(Path file) throws Unfit {
        return read(file, Optional.empty());
    }

    /**
     * Reads a policy whose due dates may lack an offset.
     *
     * @param zone the course's time zone; empty if it has none
     * @throws Unfit as {@link #read(Path)} does
     */
    public static Policy read(Path file, Optional<ZoneId> zone) throws Unfit {
        try {
            return new Reader(file.toString(), zone).policy(PolicyJson.parse(TextFile.read(file).text()));
        } catch (IOException e) {
            throw new Unfit("%s cannot be read as text; check that the file exists".formatted(file));
        } catch (JsonParseException e) {
            throw new Unfit("%s is no JSON: %s".formatted(file, e.getMessage()));
        }
    }

    /**
     * Reads fields one by one, and refuses those that nobody knows: a misspelled rule would be a rule that is not kept.
     */
    record Reader(String file, Optional<ZoneId> zone) {
        Policy policy(JsonElement json) throws Unfit {
            JsonObject all = object(json, "the file", List.of("schema", "attempts", "late", "due", "students"));
            if (!all.has("schema") || !text(all.get("schema"), "schema").equals(SCHEMA)) {
                throw unfit("schema must be \"%s\"".formatted(SCHEMA));
            }
            Map<String, ZonedDateTime> due = new TreeMap<>();
            for (Map.Entry<String, JsonElement> one : entries(all, "due")) {
                due.put(one.getKey(), time(one.getValue(), "due." + one.getKey()));
            }
            return rules(all, due);
        }

        /** Reads the fields that a policy and a course file share. */
        Policy rules(JsonObject all, Map<String, ZonedDateTime> due) throws Unfit {
            JsonObject late = all.has("late")
                    ? object(
                            all.get("late"), "late",
                            List.of("graceMinutes", "freeDays", "mostFreeDaysPerLab", "percentPerDay", "mostDays"))
                    : new JsonObject();
            int freeDays = number(late, "freeDays", "late.freeDays", 0, 1_000, 0);
            Map<String, Exceptions> students = new TreeMap<>();
            for (Map.Entry<String, JsonElement> one : entries(all, "students")) {
                students.put(one.getKey(), exceptions(one.getValue(), "students." + one.getKey()));
            }
            return new Policy(
                    attempts(all),
                    Duration.ofMinutes(number(late, "graceMinutes", "late.graceMinutes", 0, 1_440, 0)),
                    freeDays,
                    number(late, "mostFreeDaysPerLab", "late.mostFreeDaysPerLab", 0, 1_000, freeDays),
                    number(late, "percentPerDay", "late.percentPerDay", 0, PERCENT, 0),
                    number(late, "mostDays", "late.mostDays", 0, Integer.MAX_VALUE, Integer.MAX_VALUE),
                    due,
                    students);
        }

        private Attempts attempts(JsonObject all) throws Unfit {
            String word = all.has("attempts") ? text(all.get("attempts"), "attempts") : "best";
            return switch (word) {
                case "best" -> Attempts.BEST;
                case "last" -> Attempts.LAST;
                default -> throw unfit("attempts is \"%s\"; it must be \"best\" or \"last\"".formatted(word));
            };
        }

        private Exceptions exceptions(JsonElement json, String place) throws Unfit {
            JsonObject one = object(json, place, List.of("extraDays", "excused", "extraCredit"));
            Map<String, Integer> days = new TreeMap<>();
            for (Map.Entry<String, JsonElement> day : entries(one, "extraDays")) {
                days.put(day.getKey(), whole(day.getValue(), place + ".extraDays." + day.getKey(), 0, 1_000));
            }
            Set<String> excused = new TreeSet<>();
            if (one.has("excused")) {
                if (!one.get("excused").isJsonArray()) {
                    throw unfit("%s.excused must be a list of labs".formatted(place));
                }
                for (JsonElement lab : one.getAsJsonArray("excused")) {
                    excused.add(text(lab, place + ".excused"));
                }
            }
            Map<String, Integer> credit = new TreeMap<>();
            for (Map.Entry<String, JsonElement> points : entries(one, "extraCredit")) {
                credit.put(points.getKey(), hundredths(points.getValue(), place + ".extraCredit." + points.getKey()));
            }
            return new Exceptions(days, excused, credit);
        }

        JsonObject object(JsonElement json, String place, List<String> known) throws Unfit {
            if (!json.isJsonObject()) {
                throw unfit("%s must be an object, in braces".formatted(place));
            }
            Optional<String> unknown =
                    json.getAsJsonObject().keySet().stream().filter(name -> !known.contains(name)).findFirst();
            if (unknown.isPresent()) {
                throw unfit("%s has a field \"%s\"; there are: %s".formatted(
                        place, unknown.get(), String.join(", ", known)));
            }
            return json.getAsJsonObject();
        }

        Set<Map.Entry<String, JsonElement>> entries(JsonObject json, String name) throws Unfit {
            if (!json.has(name)) {
                return Set.of();
            }
            if (!json.get(name).isJsonObject()) {
                throw unfit("%s must be an object".formatted(name));
            }
            return json.getAsJsonObject(name).entrySet();
        }

        String text(JsonElement json, String place) throws Unfit {
            if (!json.isJsonPrimitive() || !json.getAsJsonPrimitive().isString()) {
                throw unfit("%s must be a text".formatted(place));
            }
            return json.getAsString();
        }

        int number(JsonObject json, String name, String place, int least, int most, int otherwise)
                throws Unfit {
            return json.has(name) ? whole(json.get(name), place, least, most) : otherwise;
        }

        private int whole(JsonElement json, String place, int least, int most) throws Unfit {
            try {
                int number = decimal(json, place).intValueExact();
                if (number >= least && number <= most) {
                    return number;
                }
            } catch (ArithmeticException e) {
                // Said below.
            }
            throw unfit("%s is %s; it must be a whole number from %d to %d".formatted(place, json, least, most));
        }

        private int hundredths(JsonElement json, String place) throws Unfit {
            try {
                return decimal(json, place).movePointRight(2).intValueExact();
            } catch (ArithmeticException e) {
                throw unfit("%s is %s; points have two decimal places at most".formatted(place, json));
            }
        }

        private BigDecimal decimal(JsonElement json, String place) throws Unfit {
            if (!json.isJsonPrimitive() || !json.getAsJsonPrimitive().isNumber()) {
                throw unfit("%s must be a number".formatted(place));
            }
            return json.getAsBigDecimal();
        }

        ZonedDateTime time(JsonElement json, String place) throws Unfit {
            String text = text(json, place);
            try {
                ZonedDateTime time = TimeText.read(text, zone);
                // In the course's zone, late days follow the calendar when the clocks change.
                return zone.filter(unused -> time.getZone() instanceof ZoneOffset)
                        .map(time::withZoneSameInstant)
                        .orElse(time);
            } catch (TimeText.Unclear e) {
                throw unfit("%s is \"%s\": %s".formatted(place, text, e.getMessage()));
            }
        }

        Unfit unfit(String what) {
            return new Unfit(file + ": " + what);
        }
    }
}
