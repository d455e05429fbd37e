package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** The uploaded files that were not graded, but may have a student's work. Staff get them with a copy to repair. */
public final class LeftOutFiles {
    private final StoreDatabase database;

    LeftOutFiles(StoreDatabase database) {
        this.database = database;
    }

    /** Stores files by name, and returns a digest of their contents; empty if there are none. */
    public String keep(String account, Map<String, byte[]> files) {
        if (files.isEmpty()) {
            return "";
        }
        String digest = Sha256.hex(files.values().stream()
                .map(Sha256::hex)
                .sorted()
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
        database.update(
                "insert into left_out values (?, ?, ?) on conflict do nothing",
                Identifier.bounded(account),
                digest,
                Zips.pack(files.keySet(), name -> name, files::get));
        return digest;
    }

    /** Whether any account still has the files of this receipt. */
    public boolean has(Receipt receipt) {
        return !database.query("select 1 from left_out where digest = ?", _ -> true, receipt.leftOut())
                .isEmpty();
    }

    /** The files of an attempt, by name. */
    public Map<String, byte[]> of(Attempt attempt) {
        return database
                .query(
                        "select files from left_out where account = ? and digest = ?",
                        row -> Zips.unpack(row.getBytes(1)),
                        attempt.stored().account(),
                        attempt.receipt().map(Receipt::leftOut).orElse(""))
                .stream()
                .findFirst()
                .orElse(Map.of());
    }
}
