package dev.assay.simulator.fuel.library.junit;

import dev.assay.simulator.fuel.DefaultLocale;
import dev.assay.simulator.fuel.JdkNumbers;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.text.NumberFormat;
import java.util.Locale;

/** The default locale, and the methods of {@code java.text} that cannot take a student's arguments as they are. */
@InPlaceOf({"java/util/Locale", "java/text/NumberFormat", "java/text/Normalizer"})
public final class Formats {
    private Formats() {}

    public static void setDefault(Locale locale) {
        DefaultLocale.set(locale);
    }

    public static void setDefault(Locale.Category category, Locale locale) {
        DefaultLocale.set(category, locale);
    }

    public static RoundingMode getRoundingMode(NumberFormat format) {
        return RoundingMode.valueOf(JdkNumbers.roundingMode(format));
    }

    public static void setRoundingMode(NumberFormat format, RoundingMode mode) {
        JdkNumbers.setRoundingMode(format, mode.name());
    }

    /** Copies the text first, because a student's own kind of text could change after it has been charged for. */
    public static String normalize(CharSequence text, Normalizer.Form form) {
        return Normalizer.normalize(text.toString(), form);
    }
}
