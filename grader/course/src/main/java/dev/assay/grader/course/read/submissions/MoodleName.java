package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a folder or file in a Moodle download: {@code NAME_NUMBER_assignsubmission_file[_original.zip]}.
 *
 * @param name the participant's or the group's name, without the characters that Moodle removes; empty under anonymous
 *     marking, or if a program has garbled it while unpacking
 * @param number the participant's number in this assignment, or the group's; "0" for the default group
 * @param folder the name of the folder in which Moodle expects feedback files
 * @param isTyped whether it is text that was typed into Moodle's page
 * @param fileName what the student called the file; empty if this is a folder
 */
public record MoodleName(String name, String number, String folder, boolean isTyped, String fileName) {
    private static final Pattern ENTRY =
            Pattern.compile("(?s)((.+?)(?:_(\\d+))?_assignsubmission_)(?:file_?|([a-z]+)_?)(.*)");
    private static final Set<String> ANONYMOUS = Set.of("participant", "teilnehmerin");

    /** The replacement character, and the box drawings that UTF-8 becomes when it is read in a DOS code page. */
    private static final Pattern GARBLED = Pattern.compile("[\\uFFFD\\u2500-\\u259F]");

    /** Empty if Moodle has not given this name. */
    public static Optional<MoodleName> parse(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group(2);
        boolean isUnknown =
                ANONYMOUS.contains(Names.letters(name)) || GARBLED.matcher(name).find();
        return Optional.of(new MoodleName(
                isUnknown ? "" : name,
                parts.group(3) == null ? "0" : parts.group(3),
                parts.group(1) + "file",
                parts.group(4) != null,
                parts.group(5)));
    }

    /** The key of the account that submitted it. */
    public String key(String labId) {
        return Identifier.moodle(labId, number, name);
    }
}
