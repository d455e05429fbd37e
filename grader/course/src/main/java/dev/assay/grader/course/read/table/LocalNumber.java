package dev.assay.grader.course.read.table;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/** Numbers as people and programs write them in one country or another: 1234.5, 1234,5, 1,234.50, 1 234,50. */
public final class LocalNumber {
    private static final Pattern PLAIN = Pattern.compile("-?\\d+([.,]\\d+)?");
    private static final Pattern GROUPED =
            Pattern.compile("-?\\d{1,3}((,\\d{3})+\\.\\d+|(\\.\\d{3})+,\\d+|([' ]\\d{3})+([.,]\\d+)?)");
    /** One thousand, or one and no thousandths: nobody can tell. */
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2}[.,]\\d{3}");

    /** As spreadsheets write what is large, or was once. */
    private static final Pattern SCIENTIFIC = Pattern.compile("-?\\d([.,]\\d+)?[eE][+-]?\\d{1,2}");

    private LocalNumber() {}

    /** The number that a text is; empty if it is none, or could be two. */
    public static Optional<BigDecimal> read(String text) {
        String number = text.strip().replaceAll("[\\u00A0\\u202F]", " ").replace('\u2019', '\'')
                .replaceFirst("^[\\u2212\\u2010-\\u2014]", "-").replaceFirst("^\\+(?=\\d)", "");
        if (SCIENTIFIC.matcher(number).matches()) {
            return Optional.of(new BigDecimal(new BigDecimal(number.replace(',', '.')).toPlainString()));
        }
        if (AMBIGUOUS.matcher(number).matches()
                || !PLAIN.matcher(number).matches() && !GROUPED.matcher(number).matches()) {
            return Optional.empty();
        }
        int mark = Math.max(number.lastIndexOf('.'), number.lastIndexOf(','));
        String whole = (mark < 0 ? number : number.substring(0, mark)).replaceAll("[^-\\d]", "");
        return Optional.of(new BigDecimal(mark < 0 ? whole : whole + "." + number.substring(mark + 1)));
    }

    /**
     * What stands before decimals in a table.
     *
     * @param cells the numbers in it; other texts do not matter
     * @param separator what stands between cells: where decimals begin with a comma, it is a semicolon
     */
    public static char decimalMark(Collection<String> cells, char separator) {
        long commas = cells.stream().filter(cell -> cell.matches("-?[\\d. ]*\\d,\\d{1,2}")).count();
        long points = cells.stream().filter(cell -> cell.matches("-?[\\d, ]*\\d\\.\\d{1,2}")).count();
        return commas > points || commas == points && separator == ';' ? ',' : '.';
    }
}
