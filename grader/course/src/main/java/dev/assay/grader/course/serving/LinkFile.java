package dev.assay.grader.course.serving;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.input.io.Readers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The mail-merge file of personal links. It is the only place that has their secrets, so its rows are kept when it is
 * written again, together with any columns that staff have added on the right.
 */
final class LinkFile {
    private static final List<String> COLUMNS = List.of("student", "name", "email", "link");

    private final Path file;
    private final List<String> header;
    private final List<Row> rows;

    /** A row, which has at least the four columns. */
    record Row(List<String> cells) {
        boolean hasId(String id) {
            return cells.getFirst().equals(id) || cells.getFirst().equals("'" + id);
        }

        String secret() {
            return SignIns.secretOf(cells.get(COLUMNS.indexOf("link")));
        }
    }

    private LinkFile(Path file, List<String> header, List<Row> rows) {
        this.file = file;
        this.header = header;
        this.rows = new ArrayList<>(rows);
    }

    /**
     * Reads a file, which may be missing or empty.
     *
     * @throws UnusableDataException if it is anything other than a CSV file of links
     */
    static LinkFile read(Path path) throws IOException, UnusableDataException {
        if (Files.notExists(path)) {
            return new LinkFile(path.toAbsolutePath(), COLUMNS, List.of());
        }
        if (!Files.isRegularFile(path)) {
            throw new UnusableDataException("%s is not a regular file".formatted(path));
        }
        if (Files.size(path) == 0) {
            return new LinkFile(path.toRealPath(), COLUMNS, List.of());
        }
        DelimitedTable table = DelimitedTable.read(path);
        CsvRow header = table.rows().getFirst();
        boolean hasColumns =
                header.values().stream().limit(COLUMNS.size()).toList().equals(COLUMNS);
        if (!hasColumns || !table.text().sheet().isEmpty()) {
            throw new UnusableDataException("%s exists, and is not a CSV file that starts with the columns %s"
                    .formatted(path, String.join(",", COLUMNS)));
        }
        List<Row> rows = table.rows().stream()
                .skip(1)
                .map(row -> padded(row.values(), header.size()))
                .toList();
        return new LinkFile(path.toRealPath(), header.values(), rows);
    }

    private static Row padded(List<String> cells, int width) {
        List<String> all = new ArrayList<>(cells);
        while (all.size() < width) {
            all.add("");
        }
        return new Row(List.copyOf(all));
    }

    List<Row> rows() {
        return List.copyOf(rows);
    }

    void removeIf(Predicate<Row> isOutdated) {
        rows.removeIf(isOutdated);
    }

    void add(Member member, String link) {
        rows.add(padded(List.of(member.id(), member.name(), member.email(), link), header.size()));
    }

    /** Replaces the file in one step with one that only its owner can read. If that fails, the old file remains. */
    void write() throws IOException {
        List<List<String>> table = new ArrayList<>(List.of(header));
        rows.forEach(row -> table.add(row.cells()));
        // A temporary file has the mode 600 from the start.
        Path draft = Files.createTempFile(Readers.STAFF.createFolders(file.getParent()), ".links", ".tmp");
        try {
            Files.writeString(draft, CsvText.forSpreadsheet(table), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
