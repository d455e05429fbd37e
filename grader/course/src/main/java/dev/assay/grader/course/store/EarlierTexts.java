package dev.assay.grader.course.store;

import dev.assay.grader.input.io.Sha256;
import java.util.HashSet;
import java.util.Set;

/** The source files whose encoding may have been guessed. They are only unpacked once an undecodable file is submitted. */
final class EarlierTexts {
    private final StoreDatabase database;
    private Set<String> digests;

    EarlierTexts(StoreDatabase database) {
        this.database = database;
    }

    synchronized boolean has(String digest) {
        if (digests == null) {
            Set<String> all = new HashSet<>();
            database.query(
                            "select sources from submission join earlier_submission using (digest)",
                            row -> Zips.unpack(row.getBytes(1)).values().stream()
                                    .map(Sha256::hex)
                                    .toList())
                    .forEach(all::addAll);
            digests = all;
        }
        return digests.contains(digest);
    }
}
