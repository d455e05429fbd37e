package dev.assay.simulator.fuel;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Set;

/**
 * The price of what the JDK does in bulk, where rewriting cannot look inside: one step for eight characters or elements
 * that go in, and the memory of what comes out.
 */
public final class Bulk {
    private static final int TEXT_HEADER_BYTES = 40;
    /** What a character takes that is not Latin. Whether there is one in a text is not looked at. */
    static final int CHARACTER_BYTES = 2;
    static final int GROWTH = 4;
    private static final int STEPS_A_LINE = 100;
    private static final int STEPS_A_DIGIT = 16;
    private static final int MOST_DIGITS = 1_100;
    private static final char FIRST_GROWING = '\u00df';
    private static final char CAPITAL_SIGMA = '\u03a3';
    private static final long BOUNDARY_STEPS = 1_000;
    private static final long BOUNDARY_STEPS_PER_CHARACTER = 50;
    private static final int SEARCH_STEPS = 1_000_000;
    private static final Set<String> KNOWN_CHARSETS = Set.of("UTF-8", "UTF8", "UTF-16", "UTF-16BE", "UTF-16LE",
            "US-ASCII", "ASCII", "ISO-8859-1", "ISO8859_1", "LATIN1", "WINDOWS-1252", "CP1252");

    /** Eight for each field, at most; its class file says no less. */
    private static final ClassValue<Integer> OBJECT_BYTES = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            int fields = 2;
            for (Class<?> at = type; at != null; at = at.getSuperclass()) {
                fields += at.getDeclaredFields().length;
            }
            return 8 * fields;
        }
    };

    private static boolean isTimed;

    private Bulk() {}

    /** Sets whether the running code has a declared timeout, whose rate assumes that no instruction does much work. */
    public static void setTimed(boolean hasTimeout) {
        isTimed = hasTimeout;
    }

    /** So many elements of an array are moved. */
    public static void moved(int count) {
        Fuel.charge(Math.max(count, 0) >> (isTimed ? Math.min(1, Fuel.elementShift) : Fuel.elementShift));
    }

    /** So many characters or elements are looked at or moved. */
    public static void of(int count) {
        Fuel.charge(Math.max(count, 0) >> Fuel.elementShift);
    }

    /** A text goes in. */
    public static void text(CharSequence text) {
        if (text != null) {
            of(text.length());
        }
    }

    /** A text goes into a buffer, which may have to grow: that copies what is there, and leaves the old room behind. */
    public static void added(CharSequence text) {
        if (text != null) {
            Fuel.allocate(GROWTH * (long) text.length());
        }
    }

    /** A text is copied into a new one. */
    public static void copied(CharSequence text) {
        if (text != null) {
            made(text.length());
        }
    }

    /** An array is copied into a new text. */
    public static void copied(Object array) {
        if (array != null) {
            made(Array.getLength(array));
            array(array);
        }
    }

    /** So many characters are copied into a new text. */
    public static void part(int characters) {
        made(Math.max(characters, 0));
    }

    /** A text is read as a number, or otherwise character by character. */
    public static void digits(CharSequence text) {
        if (text != null) {
            Fuel.charge(text.length());
        }
    }

    /** A text is read as a decimal number: of its first digits all are multiplied with each other. */
    public static void decimal(CharSequence text) {
        if (text != null) {
            Fuel.charge(text.length());
            Fuel.charge(STEPS_A_DIGIT * Math.min(text.length(), MOST_DIGITS));
        }
    }

    /** All letters of a text become large or small. For each that becomes several letters all of it is copied. */
    public static void cases(CharSequence text) {
        digits(text);
        for (int at = 0, length = text == null ? 0 : text.length(); at < length; at++) {
            if (text.charAt(at) >= FIRST_GROWING && grows(text.charAt(at))) {
                Fuel.charge(length >> 2);
            }
        }
    }

    /**
     * A text becomes lower case. Whether a capital sigma is final depends on word boundaries, which the JDK looks for at
     * every position between the sigma and the nearest cased letters. Each search can scan the whole text.
     */
    public static void lowerCase(CharSequence text) {
        cases(text);
        int uncased = 0;
        boolean isAfterSigma = false;
        for (int at = 0, length = text == null ? 0 : text.length(); at < length; at++) {
            char letter = text.charAt(at);
            int searches = 0;
            if (letter == CAPITAL_SIGMA) {
                searches = uncased + 2;
                uncased = 0;
                isAfterSigma = true;
            } else if (isCased(letter)) {
                uncased = 0;
                isAfterSigma = false;
            } else {
                searches = isAfterSigma ? 1 : 0;
                uncased++;
            }
            if (searches > 0) {
                Fuel.chargeLarge(searches * (BOUNDARY_STEPS + BOUNDARY_STEPS_PER_CHARACTER * length));
            }
        }
    }

    /** Latin and Greek letters; taking other cased letters for uncased ones only raises the price. */
    private static boolean isCased(char letter) {
        return letter >= 'a' && letter <= 'z' || letter >= 'A' && letter <= 'Z'
                || letter >= '\u0391' && letter <= '\u03a1' || letter >= '\u03a4' && letter <= '\u03ce';
    }

    private static boolean grows(char letter) {
        return letter == '\u00df' || letter == '\u0130' || letter == '\u0149' || letter == '\u01f0'
                || letter == '\u0390' || letter == '\u03b0' || letter == '\u0587'
                || letter >= '\u1e96' && letter <= '\u1e9e' || letter >= '\u1f50' && letter <= '\u1fff'
                || letter >= '\ufb00' && letter <= '\ufb17';
    }

    /** A text is taken apart into lines, and put together again. */
    public static void lines(CharSequence text) {
        digits(text);
        for (int at = 0, length = text == null ? 0 : text.length(); at < length; at++) {
            if (text.charAt(at) == '\n' || text.charAt(at) == '\r') {
                Fuel.charge(STEPS_A_LINE);
            }
        }
    }

    /** A charset is looked for by its name; if the JDK does not know it at once, among all that could be installed. */
    public static void charset(CharSequence name) {
        if (name != null && !KNOWN_CHARSETS.contains(name.toString().toUpperCase(Locale.ROOT))) {
            Fuel.charge(SEARCH_STEPS);
        }
    }

    /** Bytes become a text, one by one. */
    public static void decoded(Object array) {
        if (array != null) {
            decodedPart(Array.getLength(array));
        }
    }

    /** So many bytes become a text. */
    public static void decodedPart(int bytes) {
        part(bytes);
        Fuel.charge(Math.max(bytes, 0));
    }

    /** An exception without a message of its own quotes its cause. */
    public static void cause(Throwable cause) {
        String message = cause == null ? null : cause.getMessage();
        if (message != null) {
            Fuel.allocate(GROWTH * (long) message.length());
        }
    }

    /** Turns the detail of an {@code AssertionError} into text where that is counted. A cause stays what it is. */
    public static Object detail(Object detail) {
        if (detail instanceof Throwable cause) {
            cause(cause);
            return cause;
        }
        return detail == null ? null : ObjectMethods.text(detail);
    }

    /** The remaining bytes of a buffer go in. */
    public static void buffer(ByteBuffer buffer) {
        if (buffer != null) {
            of(buffer.remaining());
        }
    }

    /** An array goes in. */
    public static void array(Object array) {
        if (array != null) {
            of(Array.getLength(array));
        }
    }

    /** Room for so many characters is asked for. */
    public static void room(int characters) {
        Fuel.array(characters, CHARACTER_BYTES);
    }

    /** A text came out. */
    public static String made(String text) {
        if (text != null) {
            made(text.length());
        }
        return text;
    }

    /** A text of so many characters comes out. */
    static void made(int characters) {
        Fuel.allocate(TEXT_HEADER_BYTES + CHARACTER_BYTES * (long) characters);
    }

    /** An array came out. */
    public static void madeArray(Object array) {
        if (array != null) {
            Fuel.array(Array.getLength(array), 4);
        }
    }

    /** An array or an object is about to be cloned. */
    public static void cloning(Object original) {
        if (original.getClass().isArray()) {
            cloningArray(original);
        } else {
            Fuel.allocate(OBJECT_BYTES.get(original.getClass()));
        }
    }

    private static void cloningArray(Object array) {
        Fuel.array(Array.getLength(array), array instanceof long[] || array instanceof double[] ? 8 : 4);
    }
}
