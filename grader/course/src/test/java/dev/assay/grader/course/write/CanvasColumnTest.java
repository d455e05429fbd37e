package dev.assay.grader.course.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.update.Gradebook;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An export of a Canvas gradebook")
class CanvasColumnTest {
    private static final String EXPORT = """
            Student,ID,SIS Login ID,Section,Raft (77),Essay (78)
            ,,,,Manual Posting,
                Points Possible,,,,20.00,10.00
            "Lee, Ann",501,ann,"A and ""B\""",,4.50
            "Roe, Max",502,max,A,15.00,
            "Poe, Zoë",503,zoe,A,N/A,6.00
            """;

    @TempDir
    private Path folder;

    private static Mark mark(String id, Integer points) {
        return new Mark(
                Student.of(id),
                "raft",
                Optional.ofNullable(points),
                0,
                Optional.empty(),
                0,
                0,
                false,
                Optional.empty(),
                Fixtures.NO_BASIS);
    }

    private CanvasColumn filled(byte[] export, String title, Mark... marks) throws Exception {
        return CanvasColumn.in(
                Files.write(folder.resolve("canvas.csv"), export),
                Map.of(title, List.of(marks)),
                student -> Account.of(student).identifiers(), List.of(), Fixtures.noExports(), Policy.LENIENT);
    }

    private CanvasColumn filled(String export, Mark... marks) throws Exception {
        return filled(export.getBytes(StandardCharsets.UTF_8), "raft", marks);
    }

    private static String text(CanvasColumn filled) {
        return new String(filled.file(), StandardCharsets.UTF_8);
    }

    @Test
    @DisplayName("gets marks out of the points that are possible there, and who has none keeps what a teacher has entered")
    void marks() throws Exception {
        CanvasColumn filled = filled(EXPORT, mark("ann", 9_350), mark("max", null), mark("zoe", 5_000), mark("eva", 1));
        assertEquals("""
                Student,ID,SIS Login ID,Section,Raft (77)
                "",,,,Manual Posting
                Points Possible,,,,20.00
                "Lee, Ann",501,ann,"A and ""B\""",18.7
                "Roe, Max",502,max,A,15.00
                "Poe, Zoë",503,zoe,A,N/A
                """, text(filled));
        assertEquals("Raft (77)", filled.column());
        assertEquals(
                List.of(
                        "1 grade, out of 20 points",
                        "no final grade, so the cell is unchanged (No submission.): max with 15.00",
                        "not in the export: eva",
                        "not assigned this assignment in Canvas, so no grade was filled in: zoe"),
                filled.notes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    @DisplayName("comes back in its own encoding, separators, decimal marks and line ends")
    void untouched(String encoding) throws Exception {
        Charset charset = Charset.forName(encoding);
        String table = "\uFEFF" + """
                Gradebook of autumn

                "Student";"ID";"SIS Login ID";"Section";"Raft (77)";"Essay (78)"
                "    Points Possible";"";"";"";"20,00";"10,00"
                "Lee, Ann";"501";"ann";"A";"";"4,50"
                "Poe, Zoë";"503";"zoe";"A"
                """.replace("\n", "\r\n");
        byte[] file = filled(table.getBytes(charset), "Raft (77)", mark("ann", 9_350), mark("zoe", 5_000)).file();
        assertEquals(
                table.substring(0, table.indexOf("\"Student"))
                        + "Student;ID;SIS Login ID;Section;Raft (77)\r\n\"    Points Possible\";;;;20,00\r\n"
                        + "Lee, Ann;501;ann;A;18,7\r\nPoe, Zoë;503;zoe;A;10\r\n",
                new String(file, charset));
    }

    @Test
    @DisplayName("is refused with the reason where marks would be wrong")
    void refused() throws Exception {
        refused("\"Points Possible\" for \"Raft (77)\" is \"0.00\"", EXPORT.replace("20.00", "0.00"));
        refused("\"Points Possible\" for \"Raft (77)\" is \"(read only)\"", EXPORT.replace("20.00", "(read only)"));
        refused("canvas.csv, line 3: \"Points Possible\" for \"Raft (77)\" is \"1.000\"", EXPORT.replace("20.00", "1.000"));
        refused("several assignments called \"raft\"; set \"column\" in the course file, or use --lab and --column, with one of: \"Raft (77)\", \"Raft (78)\"",
                EXPORT.replace("Essay", "Raft"));
        refused("has no assignment \"raft\"", EXPORT.replace("Raft", "Chat"));
        refused("it has no columns Student and ID", "a,b\n1,2\n");
        refused("line 4: unbalanced quotation marks", EXPORT.replace("Ann\",501", "Ann,501"));
        refused("line 6: unbalanced quotation marks", EXPORT.replace("Zoë\",", "Zoë,"));
        refused("is a spreadsheet workbook", "PK\3\4 and so on");
    }

    @Test
    @DisplayName("says what is possible also where columns were moved, or that row has lost its title")
    void moved() throws Exception {
        for (String row : List.of(",Points Possible,,20.00", ",Erreichbare Punkte,,20", ",,,2.00E+01")) {
            String export = "ID,Student,Section,Raft (77)\n" + row + "\n501,\"Lee, Ann\",A,\n";
            assertEquals(export.replace("A,\n", "A,10\n"), text(filled(export, mark("501", 5_000))));
        }
    }

    private void refused(String why, String export) {
        String message = assertThrows(UnusableDataException.class, () -> filled(export, mark("ann", 1))).getMessage();
        assertTrue(message.contains(why), message);
    }

    @Test
    @DisplayName("keeps a mark that a teacher has given for what cannot be graded, and lists other marks beside Assay's")
    void replaced() throws Exception {
        StoredScore none = new StoredScore("Raft", false, 0, 10_000, List.of(), Optional.empty(), true);
        Student max = Student.of("max");
        Mark broken = new Mark(
                max,
                "raft",
                Optional.of(0),
                0,
                Optional.empty(),
                0,
                0,
                false,
                Optional.of(Fixtures.attempt(max, Optional.empty(), "0", none, new StoredGrade.Cost(0, 0), Map.of())),
                Fixtures.NO_BASIS);
        assertTrue(text(filled(EXPORT, broken, mark("ann", 1))).contains("502,max,A,15.00\n"));
        assertTrue(text(filled(EXPORT, broken)).startsWith("Student,ID,SIS Login ID,Section\n"), "nothing was filled in");
        assertTrue(text(filled(EXPORT.replace("15.00", ""), broken)).contains("502,max,A,0\n"));
        CanvasColumn other = filled(EXPORT, mark("max", 10_000));
        assertTrue(other.notes().toString().contains("is kept: max with 15.00 (Assay has 20)"), other.notes().toString());
        assertEquals(1, filled(EXPORT, mark("max", 7_500)).notes().size(), "the same mark");
    }

    @Test
    @DisplayName("knows students by what stands there of them, and takes nobody's number for somebody else's")
    void people() throws Exception {
        String export = """
                Student,ID,SIS User ID,Section,Raft (77)
                "Lee, Ann",1001,1002,A,
                "Roe, Max",500,1001,A,
                "Poe, Eva",501,1003,A,
                """;
        assertEquals(
                export.replace("1002,A,", "1002,A,20").replace("500,1001,A,", "500,1001,A,10")
                        .replace("1003,A,", "1003,A,30"),
                text(filled(export, mark("1001", 1_000), mark("1002", 2_000), mark("1003", 3_000))));
        Student ann = new Student("x1", "Ann Lee", "");
        Mark mark = new Mark(
                ann, "raft", Optional.of(5_000), 0, Optional.empty(), 0, 0, false, Optional.empty(), Fixtures.NO_BASIS);
        assertTrue(text(filled(export, mark)).contains("1002,A,50"));
        String twice = export.replace("Roe, Max", "Lee, Ann");
        assertEquals("", filled(twice, mark).column(), "two of that name");
    }
}
