package dev.assay.grader.course.read.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditableTableTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void readsNonLatinUtf16WithoutAMark(Charset charset, @TempDir Path folder) throws Exception {
        String name = "Студент".repeat(10);
        Path file = Files.writeString(folder.resolve("grades.csv"), "Student,ID\n" + name + ",1\n", charset);
        EditableTable table =
                EditableTable.read(file, row -> row.text(0).equals("Student")).orElseThrow();
        assertEquals(name, table.body().getFirst().text(0));
    }
}
