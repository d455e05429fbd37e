package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file behind a table's path, which may also name a sheet, as in {@code grades.xlsx#Lab 1}.
 *
 * @param sheet empty if the path names none
 */
public record TableFile(Path file, Optional<String> sheet) {
    private static final Pattern WITH_SHEET = Pattern.compile("(?i)(.+?\\.xls[xm])#(.+)");
    private static final Pattern WORKBOOK_NAME = Pattern.compile("(?i).*\\.(?:xls[xmb]?|ods|numbers)");
    private static final int MAX_MEGABYTES = 50;

    /** The first bytes of a zip file (.xlsx, .ods) and of an OLE file (.xls, or an encrypted .xlsx). */
    private static final Pattern WORKBOOK_SIGNATURE = Pattern.compile("504b0304|d0cf11e0");

    /** Splits a path, unless a file has exactly this name. */
    public static TableFile of(Path path) {
        Matcher name = WITH_SHEET.matcher(String.valueOf(path.getFileName()));
        return name.matches() && !Files.exists(path)
                ? new TableFile(path.resolveSibling(name.group(1)), Optional.of(name.group(2)))
                : new TableFile(path, Optional.empty());
    }

    /** Whether it is a regular file. The sheet may still be missing. */
    public boolean exists() {
        return Files.isRegularFile(file);
    }

    /** Whether its extension is that of a spreadsheet program's own format. */
    public boolean isNamedLikeWorkbook() {
        return WORKBOOK_NAME.matcher(file.toString()).matches();
    }

    /** Whether its content is that of a workbook, whatever its name. */
    public boolean isWorkbook() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return WORKBOOK_SIGNATURE
                    .matcher(HexFormat.of().formatHex(in.readNBytes(Integer.BYTES)))
                    .matches();
        }
    }

    /**
     * Its content.
     *
     * @throws UnusableDataException if it does not exist, or is larger than 50 MB
     */
    public byte[] bytes() throws IOException, UnusableDataException {
        if (!exists()) {
            throw new UnusableDataException("the file %s does not exist".formatted(file));
        }
        if (Files.size(file) > MAX_MEGABYTES << 20) {
            throw tooLarge(MAX_MEGABYTES + " MB");
        }
        return Files.readAllBytes(file);
    }

    UnusableDataException tooLarge(String limit) {
        return new UnusableDataException(
                "%s exceeds the limit of %s; copy only the rows and columns that are needed into a new file"
                        .formatted(file, limit));
    }
}
