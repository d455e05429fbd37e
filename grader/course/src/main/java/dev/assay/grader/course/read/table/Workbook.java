package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.csv.CSVFormat;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/**
 * Turns the sheets of an .xlsx workbook into CSV, with times and numbers in a form that has only one meaning. The
 * library reports neither merged cells nor the type of a formula's result, so those are read from the XML.
 */
final class Workbook {
    private static final int MAX_UNPACKED_MEGABYTES = 100;
    private static final long MAX_CELLS = 5_000_000;

    /** Spreadsheets calculate with 15 significant digits; further ones are noise. */
    private static final MathContext PRECISION = new MathContext(15);

    /** Quoted text, escaped characters, colors and locales in a number format. */
    private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[[^]]*]");

    /** The built-in date formats of East Asian locales, which have no format code in the file. */
    private static final Pattern LOCAL_DATE_FORMAT = Pattern.compile("2[7-9]|3[0-6]|5[0-8]");

    /** Spreadsheets show such a time as it is written, even if it ends in Z. */
    private static final Pattern ISO_TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)T?(\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)?\\d*Z?");

    private final TableFile source;
    private final Map<String, byte[]> parts = new TreeMap<>();
    private boolean needsCalculation;
    private long cells;

    private Workbook(TableFile source) {
        this.source = source;
    }

    /** The CSV text of the sheet that the path names, or else of each visible sheet, by name. */
    static Map<String, String> sheets(TableFile source) throws IOException, UnusableDataException {
        source.bytes(); // Refuses a file that is too large.
        try {
            return new Workbook(source).read();
        } catch (IOException | XMLStreamException | RuntimeException e) {
            // The library reports a file that it does not understand with various unchecked exceptions.
            UnusableDataException refusal = new UnusableDataException(
                    ("%s is a spreadsheet workbook that cannot be read, such as an .xls or .ods file, or one with a"
                                    + " password or damage; save it as \"Excel Workbook (.xlsx)\" without a password,"
                                    + " or as \"CSV UTF-8\"")
                            .formatted(source.file()));
            refusal.initCause(e);
            throw refusal;
        }
    }

    private Map<String, String> read() throws IOException, XMLStreamException, UnusableDataException {
        byte[] bytes = unpack();
        Map<String, String> targets = new HashMap<>();
        scan("/workbook.xml.rels", xml -> targets.put(attribute(xml, "Id"), attribute(xml, "Target")));
        scan(
                "/workbook.xml",
                xml -> needsCalculation |= attribute(xml, "fullCalcOnLoad").matches("1|true"));
        boolean hasStyles = parts.keySet().stream().anyMatch(name -> name.endsWith("/styles.xml"));
        Map<String, String> sheets = new LinkedHashMap<>();
        try (ReadableWorkbook book =
                new ReadableWorkbook(new ByteArrayInputStream(bytes), new ReadingOptions(hasStyles, false))) {
            for (Sheet sheet : book.getSheets().toList()) {
                if (source.sheet()
                        .map(name ->
                                name.strip().equalsIgnoreCase(sheet.getName().strip()))
                        .orElse(sheet.getVisibility() == SheetVisibility.VISIBLE)) {
                    sheets.put(sheet.getName(), csv(sheet, targets.get(sheet.getId())));
                }
            }
            if (sheets.isEmpty()) {
                throw new UnusableDataException("%s has no sheet \"%s\"; its sheets are %s"
                        .formatted(
                                source.file(),
                                source.sheet().orElse(""),
                                book.getSheets().map(Sheet::getName).toList()));
            }
        }
        return sheets;
    }

    /** Returns a copy for the library. Counts the bytes, because the sizes that a zip file states can be wrong. */
    private byte[] unpack() throws IOException, UnusableDataException {
        int left = MAX_UNPACKED_MEGABYTES << 20;
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try (ZipFile zip = new ZipFile(source.file().toFile());
                ZipOutputStream out = new ZipOutputStream(copy)) {
            for (ZipEntry entry : zip.stream().toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    byte[] part = in.readNBytes(entry.getSize() > left ? 0 : left + 1);
                    if (Math.max(entry.getSize(), part.length) > left) {
                        throw source.tooLarge(MAX_UNPACKED_MEGABYTES + " MB when unpacked");
                    }
                    left -= part.length;
                    parts.put("/" + entry.getName().toLowerCase(Locale.ROOT), part);
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    out.write(forLibrary(part));
                }
            }
        }
        return copy.toByteArray();
    }

    /** The library rejects Strict Open XML and ISO date cells, and takes conditional formats (dxf) for cell formats. */
    private static byte[] forLibrary(byte[] part) {
        return new String(part, StandardCharsets.ISO_8859_1)
                .replace("purl.oclc.org/ooxml/officeDocument/", "schemas.openxmlformats.org/officeDocument/2006/")
                .replaceAll("(<(?:\\w+:)?c\\s[^<>]*?\\bt=[\"'])d(?=[\"'])", "$1str")
                .replaceAll("(?s)<((?:\\w+:)?dxfs)\\b[^<>]*(?<!/)>.*?</\\1>", "")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Visits each element of the part whose path has this ending. */
    private void scan(String ending, Consumer<XMLStreamReader> visitor) throws XMLStreamException {
        String name = parts.keySet().stream()
                .filter(path -> path.endsWith(ending.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow();
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(parts.get(name)));
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamReader.START_ELEMENT) {
                visitor.accept(xml);
            }
        }
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    private String csv(Sheet sheet, String part) throws IOException, XMLStreamException, UnusableDataException {
        Map<String, String> types = new HashMap<>();
        List<CellRangeAddress> merges = new ArrayList<>();
        scan(part, xml -> {
            if (xml.getLocalName().equals("mergeCell")) {
                merges.add(CellRangeAddress.valueOf(attribute(xml, "ref")));
            } else if (xml.getLocalName().equals("c")
                    && List.of("d", "e", "str").contains(attribute(xml, "t"))) {
                types.put(attribute(xml, "r"), attribute(xml, "t"));
            }
        });
        Map<CellAddress, String> values = new TreeMap<>();
        try (Stream<Row> rows = sheet.openStream()) {
            for (var next = rows.iterator(); next.hasNext(); ) {
                Row row = next.next();
                count(row.getCellCount());
                row.stream()
                        .filter(Objects::nonNull)
                        .forEach(cell -> values.compute(cell.getAddress(), (address, _) -> {
                            String text = text(cell, types.getOrDefault(address.toString(), ""));
                            return text.isEmpty() ? null : text;
                        }));
            }
        }
        int height =
                values.keySet().stream().mapToInt(CellAddress::getRow).max().orElse(-1) + 1;
        int width =
                values.keySet().stream().mapToInt(CellAddress::getColumn).max().orElse(-1) + 1;
        count((long) height * width - values.size());
        String[][] grid = new String[height][width];
        values.forEach((address, text) -> grid[address.getRow()][address.getColumn()] = text);
        // A merged value belongs to each of its rows, but to one column only, or points would count twice.
        for (CellRangeAddress merge : merges) {
            String text = values.get(new CellAddress(merge.getFirstRow(), merge.getFirstColumn()));
            for (int row = merge.getFirstRow(); row < Math.min(merge.getLastRow() + 1, height); row++) {
                for (int at = merge.getFirstColumn(); at < Math.min(merge.getLastColumn() + 1, width); at++) {
                    count(1);
                    grid[row][at] = at == merge.getFirstColumn() ? text : null;
                }
            }
        }
        StringBuilder csv = new StringBuilder();
        for (Object[] row : grid) {
            CSVFormat.RFC4180.printRecord(csv, row);
            if (csv.length() > MAX_UNPACKED_MEGABYTES << 20) {
                throw source.tooLarge(MAX_UNPACKED_MEGABYTES + " MB when unpacked");
            }
        }
        return csv.toString();
    }

    private void count(long more) throws UnusableDataException {
        cells += more;
        if (cells > MAX_CELLS) {
            throw source.tooLarge(MAX_CELLS / 1_000_000 + " million cells");
        }
    }

    /** @param type "d" for an ISO date, "e" for an error, "str" for a formula whose result is a text, and otherwise empty */
    private String text(Cell cell, String type) {
        if (type.equals("e")) {
            return "%s (formula error in %s)".formatted(cell.getText(), cell.getAddress());
        }
        // Programs that cannot calculate store nothing or 0, and ask the spreadsheet to calculate on loading.
        boolean isMissing = cell.getValue() == null
                ? needsCalculation || !type.equals("str")
                : needsCalculation && cell.getText().equals("0");
        if (cell.getFormula() != null && isMissing) {
            return "#UNCALCULATED (formula in %s; recalculate and save the workbook)".formatted(cell.getAddress());
        }
        String format = LITERAL.matcher(Objects.requireNonNullElse(cell.getDataFormatString(), ""))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
        Matcher iso = ISO_TIME.matcher(cell.getText());
        if (type.equals("d") && iso.matches()) {
            String time = iso.group(1) + "T" + Objects.requireNonNullElse(iso.group(2), "00:00");
            return time(LocalDateTime.parse(time), !time.startsWith("1899"), format);
        }
        if (!(cell.getValue() instanceof BigDecimal stored)) {
            return cell.getText().replace("_x000D_", "");
        }
        if (format.matches(".*[ymdhs].*")
                || LOCAL_DATE_FORMAT
                        .matcher(String.valueOf(cell.getDataFormatId()))
                        .matches()) {
            return time(cell.asDate(), stored.doubleValue() >= 1, format);
        }
        boolean isPercent = format.contains("%");
        String number = BigDecimal.valueOf(stored.doubleValue())
                .movePointRight(isPercent ? 2 : 0)
                .round(PRECISION)
                .stripTrailingZeros()
                .toPlainString();
        // A format such as 000000 keeps the leading zeros of an id.
        int zeros = format.matches("0+") && number.matches("\\d+") ? format.length() - number.length() : 0;
        return "0".repeat(Math.max(0, zeros)) + number + (isPercent ? "%" : "");
    }

    /** A date without a time of day must not pass for midnight, nor a time of day for one in 1899. */
    private static String time(LocalDateTime time, boolean hasDate, String format) {
        boolean hasTime = format.contains("h") || time.toLocalTime().toNanoOfDay() > 0;
        return DateTimeFormatter.ofPattern(
                        !hasDate ? "HH:mm:ss" : hasTime ? "uuuu-MM-dd HH:mm:ss" : "uuuu-MM-dd", Locale.ROOT)
                .format(time.plusNanos(500_000_000).truncatedTo(ChronoUnit.SECONDS));
    }
}
