package dev.assay.grader.course.read.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LibreOffice saved both workbooks. Their sheets are Notes, Empty, Rubric, Old rubric (hidden), Roster and Cells. */
public class WorkbookTest {
    @TempDir
    private Path folder;

    /** Copies one of the workbooks to a file. */
    public static Path copy(String name, Path file) throws IOException {
        try (InputStream in = WorkbookTest.class.getResourceAsStream(name)) {
            Files.copy(in, file);
        }
        return file;
    }

    private Path book() throws IOException {
        return copy("libreoffice.xlsx", folder.resolve("book.xlsx"));
    }

    private static DelimitedTable with(Path file, String column) throws Exception {
        return DelimitedTable.read(file)
                .fromHeader(table -> table.column(column) >= 0)
                .orElseThrow();
    }

    private static List<String> body(DelimitedTable table) {
        return table.body().stream().map(row -> String.join(",", row.values())).toList();
    }

    private static void edit(Path book, String part, UnaryOperator<String> change) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(book)) {
            Files.writeString(zip.getPath(part), change.apply(Files.readString(zip.getPath(part))));
        }
    }

    private static void refused(Path file, String reason) {
        String message = assertThrows(UnusableDataException.class, () -> with(file, "student"))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void readsStoredValuesBelowTitlesWhateverTheFileIsCalled() throws Exception {
        DelimitedTable table = with(copy("libreoffice.xlsx", folder.resolve("book.csv")), "report");
        assertEquals(List.of("ada,10,5", "bo,8,4", "cy,6,4"), body(table));
        assertTrue(table.summaryNote().orElseThrow().endsWith("row 5 (Out of), row 9 (Average)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"libreoffice.xlsx", "libreoffice-1904.xlsx"})
    void readsTimesInBothDateSystemsAndRepeatsMergedCells(String name) throws Exception {
        assertEquals(
                List.of(
                        "ada,in/ada,2026-10-09 23:59:00,Red",
                        "bo,in/bo,2026-10-09 18:00:00,Red",
                        "cy,in/cy,2026-10-10 00:00:00,none"),
                body(with(copy(name, folder.resolve(name)), "path")));
    }

    @Test
    void keepsTheMeaningOfCellFormats() throws Exception {
        assertEquals(
                List.of(
                        "id,123456789012",
                        "padded,000042",
                        "percent,7%",
                        "day,2026-10-09",
                        "error,#N/A (formula error in B6)",
                        "blank,",
                        "text,ab"),
                body(with(book(), "kind")));
    }

    @ParameterizedTest
    @CsvSource({
        "<f>1+1</f>, false, #UNCALCULATED",
        "<f>1+1</f><v></v>, false, #UNCALCULATED",
        "<f>1+1</f><v>0</v>, true, #UNCALCULATED",
        "<f>1-1</f><v>0</v>, false, 0",
        "<f>0.1+0.2</f><v>0.30000000000000004</v>, false, 0.3"
    })
    void aFormulaWithoutAStoredValueIsNeverZero(String cell, boolean needsCalculation, String expected)
            throws Exception {
        Path book = book();
        edit(book, "xl/worksheets/sheet6.xml", xml -> xml.replace("<v>123456789012</v>", cell));
        edit(
                book,
                "xl/workbook.xml",
                xml -> xml.replace("<calcPr", "<calcPr fullCalcOnLoad='" + needsCalculation + "'"));
        CsvRow row = with(book, "kind").body().getFirst();
        assertEquals(expected, row.text(1).replaceFirst(" .*", ""));
        assertEquals(
                expected.startsWith("#"),
                DelimitedTable.formulaError(row, List.of(1)).isPresent());
    }

    @Test
    void aConditionalFormatDoesNotReplaceACellFormat() throws Exception {
        Path book = book();
        List<String> before = body(with(book, "path"));
        String formats = IntStream.range(164, 180)
                .mapToObj("<dxf><numFmt numFmtId='%d' formatCode='0%%'/></dxf>"::formatted)
                .collect(Collectors.joining("", "</cellStyles><dxfs>", "</dxfs>"));
        edit(book, "xl/styles.xml", xml -> xml.replace("</cellStyles>", formats));
        assertEquals(before, body(with(book, "path")));
    }

    @Test
    void readsStrictOpenXml() throws Exception {
        Path book = book();
        List<String> before = body(with(book, "path"));
        for (String part : List.of(
                "_rels/.rels",
                "xl/_rels/workbook.xml.rels",
                "xl/workbook.xml",
                "xl/styles.xml",
                "xl/worksheets/sheet5.xml")) {
            edit(
                    book,
                    part,
                    xml -> xml.replaceAll(
                            "schemas.openxmlformats.org/(officeDocument|spreadsheetml)/2006",
                            "purl.oclc.org/ooxml/$1"));
        }
        assertEquals(before, body(with(book, "path")));
    }

    @ParameterizedTest
    @CsvSource({
        "6, B5, 2026-10-09T23:58:59.99999979045242400, 2026-10-09 23:59:00",
        "6, B5, 2026-10-09T00:00:00.000Z, 2026-10-09",
        "6, B5, 17:30:00, 17:30:00",
        "5, C2, 2026-10-10, 2026-10-10 00:00:00"
    })
    void readsIsoDateCells(int sheet, String cell, String stored, String expected) throws Exception {
        Path book = book();
        edit(
                book,
                "xl/worksheets/sheet%d.xml".formatted(sheet),
                xml -> xml.replaceFirst(
                        "(<c r=\"%s\" s=\"\\d+\") t=\"n\"><v>[^<]*".formatted(cell), "$1 t=\"d\"><v>" + stored));
        CsvRow row = with(book, sheet == 6 ? "kind" : "path").rows().get(cell.charAt(1) - '1');
        assertEquals(expected, row.text(cell.charAt(0) - 'A'));
    }

    @Test
    void asksWhichSheetIfSeveralFit() throws Exception {
        refused(book(), "[Rubric, Roster]; name one after the path, as in \"book.xlsx#Rubric\"");
        assertEquals(List.of("ada,1,1"), body(with(folder.resolve("book.xlsx#old rubric"), "student")));
        refused(folder.resolve("book.xlsx#Lab 9"), "has no sheet \"Lab 9\"; its sheets are [Notes, Empty, Rubric");
    }

    @Test
    void aFilledInSheetIsCsv() throws Exception {
        EditableTable table =
                EditableTable.read(book(), row -> row.text(1).equals("path")).orElseThrow();
        table.replace(table.body().getLast(), 3, "Zoë, Cy");
        assertTrue(new String(table.bytes(), StandardCharsets.UTF_8).endsWith("00:00:00,\"Zoë, Cy\"\r\n"));
    }

    @Test
    void otherFormatsAreRefusedWithTheRemedy() throws Exception {
        refused(
                Files.write(folder.resolve("a.xls"), HexFormat.of().parseHex("d0cf11e0a1b11ae1")),
                "without a password");
        refused(zip("content.xml", 1), "save it as \"Excel Workbook (.xlsx)\"");
    }

    @Test
    void limitsAreNamed() throws Exception {
        refused(zip("xl/worksheets/sheet1.xml", 101), "limit of 100 MB when unpacked");
        Path book = book();
        edit(book, "xl/worksheets/sheet6.xml", xml -> xml.replace("r=\"B2\"", "r=\"XFD99999\""));
        refused(book, "limit of 5 million cells");
        try (RandomAccessFile file = new RandomAccessFile(book.toFile(), "rw")) {
            file.setLength(51 << 20);
        }
        refused(book, "limit of 50 MB");
    }

    private Path zip(String entry, int megabytes) throws IOException {
        Path file = folder.resolve("other.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry(entry));
            for (int i = 0; i < megabytes; i++) {
                zip.write(new byte[1 << 20]);
            }
        }
        return file;
    }
}
