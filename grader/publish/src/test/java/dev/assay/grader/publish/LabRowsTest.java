package dev.assay.grader.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** What remains of a guide's tables in one lab's project. */
class LabRowsTest {
    private static final String OTHER_TABLE = "\n| Key | Action |\n|---|---|\n| `P` | Play |\n";
    private static final String HEAD = "| Lab | Scenarios |\n|---|---|\n";
    private static final String PAGE = HEAD + "| `log`, `raft-log` | $1 |\n| `chat` | like `log` |\n" + OTHER_TABLE;

    @Test
    void aTableOfLabsKeepsOnlyTheProjectsLab() {
        assertEquals(HEAD + "| `log` | $1 |\n" + OTHER_TABLE, LabRows.only("log", PAGE));
    }

    @Test
    void aTableWithoutTheLabIsLeftOut() {
        assertEquals(OTHER_TABLE, LabRows.only("raft", PAGE));
    }
}
