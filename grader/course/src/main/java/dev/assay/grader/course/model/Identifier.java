package dev.assay.grader.course.model;

import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One way of identifying a student. Its text form is the key of an account in the store, and instructors can type it:
 * {@code ada}, {@code ada@example.org}, {@code canvas:9001}, {@code github:ada}, {@code moodle:LAB:12:adaquill}.
 *
 * @param scope the lab in which a Moodle number or a file name is valid; empty for the other kinds
 * @param value the id, address, name or number
 */
public record Identifier(Kind kind, String scope, String value) {
    /** The most characters in the key of an account. With the other columns, it then fits into PostgreSQL's indexes. */
    public static final int MAX_KEY_CHARS = 600;

    private static final int KEPT_CODE_POINTS = 100;
    private static final Pattern ACCOUNT = Pattern.compile("(canvas|github):(.+)");
    private static final Pattern MOODLE = Pattern.compile("moodle:([^:]*):(\\d+)(?::[^:]*)?");
    private static final Pattern FILE = Pattern.compile("file:([^:]*):(.+)");
    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]+@[^@\\s]+");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d+$)");

    /** The kinds of identifiers, the most suitable for a student's id first. */
    public enum Kind {
        ID,
        EMAIL,
        GITHUB,
        CANVAS,
        /** An id of several words, such as a folder called "Ada Quill". */
        NAME,
        MOODLE,
        /** The whole name of a repository or file, from which an id was cut. */
        FILE
    }

    /** Parses the text form; a text without a known prefix is an address, a name or an id. */
    public static Identifier parse(String text) {
        if (text.indexOf(':') > 0) {
            Matcher account = ACCOUNT.matcher(text);
            if (account.matches()) {
                return new Identifier(Kind.valueOf(account.group(1).toUpperCase(Locale.ROOT)), "", account.group(2));
            }
            Matcher moodle = MOODLE.matcher(text);
            if (moodle.matches()) {
                return new Identifier(Kind.MOODLE, moodle.group(1), moodle.group(2));
            }
            Matcher file = FILE.matcher(text);
            if (file.matches()) {
                return new Identifier(Kind.FILE, file.group(1), file.group(2));
            }
        }
        Kind kind = isAddress(text) ? Kind.EMAIL : text.contains(" ") ? Kind.NAME : Kind.ID;
        return new Identifier(kind, "", text);
    }

    /** The key under which an account is stored. An overlong text, such as a remark in an id column, ends in its digest. */
    public static String bounded(String account) {
        if (account.length() <= MAX_KEY_CHARS) {
            return account;
        }
        return account.substring(0, account.offsetByCodePoints(0, KEPT_CODE_POINTS)) + "..."
                + Sha256.hex(account.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a text is an e-mail address, and not a placeholder such as "n/a". */
    public static boolean isAddress(String text) {
        return text.indexOf('@') > 0 && ADDRESS.matcher(text).matches();
    }

    /** The key of a Canvas user. */
    public static String canvas(String number) {
        return "canvas:" + number;
    }

    /** The key of a GitHub user. */
    public static String github(String account) {
        return "github:" + account;
    }

    /**
     * The key of a Moodle participant or group. The name is part of it because participants and groups are numbered
     * separately.
     *
     * @param name empty under anonymous marking
     */
    public static String moodle(String labId, String number, String name) {
        return "moodle:%s:%s:%s".formatted(labId, number, Names.letters(name));
    }

    /** The alias of the student who submitted a repository or file with this name. */
    public static String file(String labId, String name) {
        return "file:%s:%s".formatted(labId, name);
    }

    /** The value without capitals and leading zeros, which spreadsheets and people change. */
    public String folded() {
        return LEADING_ZEROS.matcher(value.toLowerCase(Locale.ROOT)).replaceFirst("");
    }

    /** The text form, without the name in a Moodle key. */
    @Override
    public String toString() {
        return switch (kind) {
            case ID, EMAIL, NAME -> value;
            case CANVAS, GITHUB -> kind.name().toLowerCase(Locale.ROOT) + ":" + value;
            case MOODLE, FILE -> kind.name().toLowerCase(Locale.ROOT) + ":" + scope + ":" + value;
        };
    }
}
