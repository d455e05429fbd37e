package dev.assay.simulator.fuel.library.junit;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.JdkNumbers;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.text.Format;
import java.text.MessageFormat;
import java.text.Normalizer;
import java.text.NumberFormat;
import java.time.temporal.TemporalAccessor;
import java.util.Date;

/** The methods of {@code java.text} whose work depends on their arguments, or that take classes with metered copies. */
@InPlaceOf({"java/text/Format", "java/text/NumberFormat", "java/text/MessageFormat", "java/text/Normalizer"})
public final class Formats {
    private static final int STEPS = 5_000;

    private Formats() {}

    public static RoundingMode getRoundingMode(NumberFormat format) {
        return RoundingMode.valueOf(JdkNumbers.roundingMode(format));
    }

    public static void setRoundingMode(NumberFormat format, RoundingMode mode) {
        JdkNumbers.setRoundingMode(format, mode.name());
    }

    public static String format(Format format, Object value) {
        // The substitute of all labs cannot take null, which the JDK rejects like any other unsuitable object.
        return format.format(value == null ? new Object() : value);
    }

    /** Charges each placeholder for the pattern, which a choice parses again, and for the longest argument. */
    public static String format(String pattern, Object[] arguments) {
        Object[] plain = new Object[arguments == null ? 0 : arguments.length];
        long maxLength = 0;
        for (int i = 0; i < plain.length; i++) {
            Object value = arguments[i] instanceof BigInteger whole ? new BigDecimal(whole) : arguments[i];
            String text = value instanceof BigDecimal number ? number.toPlainString() : String.valueOf(value);
            boolean isFormatted = value == null
                    || value instanceof Number
                    || value instanceof Date
                    || value instanceof TemporalAccessor;
            plain[i] = value instanceof BigDecimal ? JdkNumbers.decimal(text) : isFormatted ? value : text;
            maxLength = Math.max(maxLength, text == null ? 0 : text.length());
        }
        for (int at = 0; at < pattern.length(); at++) {
            if (pattern.charAt(at) == '{') {
                Fuel.charge(STEPS + pattern.length());
                Fuel.allocate(2 * maxLength);
            }
        }
        return MessageFormat.format(pattern, plain);
    }

    /** Copies the text first, because a student's own kind of text could change after it has been charged for. */
    public static String normalize(CharSequence text, Normalizer.Form form) {
        return Normalizer.normalize(text.toString(), form);
    }

    public static boolean isNormalized(CharSequence text, Normalizer.Form form) {
        return normalize(text, form).contentEquals(text);
    }
}
