package dev.assay.simulator.fuel.library;

import java.util.InputMismatchException;
import java.util.Locale;
import java.util.Scanner;
import java.util.regex.Pattern;

/**
 * Reads plain decimal numbers with a short pattern. The JDK matches each token against every localized form, and then
 * compiles two more patterns to remove its separators.
 */
@InPlaceOf("java/util/Scanner")
public final class Scanners {
    private static final Pattern PLAIN = Pattern.compile("-?[0-9]++\\.?[0-9]*+(?:[eE][-+]?[0-9]++)?");

    private Scanners() {}

    public static boolean hasNextDouble(Scanner scanner) {
        return (hasDecimalPoint(scanner) && scanner.hasNext(PLAIN)) || scanner.hasNextDouble();
    }

    public static double nextDouble(Scanner scanner) {
        if (!hasDecimalPoint(scanner)) {
            return scanner.nextDouble();
        }
        try {
            return Double.parseDouble(scanner.next(PLAIN));
        } catch (InputMismatchException notPlain) {
            return scanner.nextDouble();
        }
    }

    private static boolean hasDecimalPoint(Scanner scanner) {
        Locale locale = scanner.locale();
        return locale.equals(Locale.US)
                || locale.equals(Locale.ROOT)
                || locale.equals(Locale.ENGLISH)
                || locale.equals(Locale.UK);
    }
}
