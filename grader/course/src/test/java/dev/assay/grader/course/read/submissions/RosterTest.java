package dev.assay.grader.course.read.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Student;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A roster")
class RosterTest {
    private static final String PLAIN = """
            student,path,name,submitted_at
            anna,anna.zip,Anna Jörgensen,2026-10-09T20:00:00+02:00
            ben,,"Cole, Ben",
            """;

    @TempDir
    private Path folder;

    private UploadFinder read(byte[] bytes) throws IOException, UnusableDataException {
        return ClassFiles.find(Files.write(folder.resolve("roster.csv"), bytes), Optional.empty());
    }

    private UploadFinder read(String text) throws IOException, UnusableDataException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private void holds(UploadFinder finder) {
        assertEquals(
                List.of(new Student("anna", "Anna Jörgensen", ""), new Student("ben", "Cole, Ben", "")),
                ClassFiles.students(finder));
        assertEquals(1, finder.uploads().size());
        assertEquals(folder.resolve("anna.zip").toString(), finder.uploads().getFirst().path());
        assertEquals(Optional.of(Instant.parse("2026-10-09T18:00:00Z")), finder.uploads().getFirst().submittedAt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    @DisplayName("is the same in each encoding that a byte order mark names")
    void encodings(String charset) throws Exception {
        try (UploadFinder finder = read(("\uFEFF" + PLAIN).getBytes(Charset.forName(charset)))) {
            holds(finder);
            assertEquals(List.of(), finder.remarks());
        }
    }

    @Test
    @DisplayName("is refused if a program has put a letter of its own code page into it")
    void strayByte() {
        String text = new String(PLAIN.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        byte[] bytes = (text + "zo,,Zo\u00EB,").getBytes(StandardCharsets.ISO_8859_1);
        String message = assertThrows(UnusableDataException.class, () -> read(bytes)).getMessage();
        assertTrue(message.contains("roster.csv, line %d: is not UTF-8".formatted(PLAIN.lines().count() + 1)), message);
    }

    @Test
    @DisplayName("is the same however spreadsheets and people write it")
    void spellings() throws Exception {
        for (String same : List.of(
                PLAIN.replace("\n", "\r\n"),
                PLAIN.replace("\n", "\r"),
                PLAIN.replace("Cole, Ben", "Cole| Ben").replace(',', ';').replace('|', ','),
                PLAIN.replace("Cole, Ben", "Cole| Ben").replace(',', '\t').replace('|', ','),
                "sep=,\n" + PLAIN,
                "Raft leader election, autumn 2026\n\n" + PLAIN,
                "Who,,When,\n" + PLAIN,
                PLAIN + ",,,\n,,,\n\n",
                PLAIN.replace("\nben", "\n   \n,,,\nben"),
                PLAIN.replace(",", ", "),
                "```csv\n" + PLAIN + "```\n",
                PLAIN.replace("student,path,name,submitted_at", "Student ,PATH, Full Name,Submitted At"),
                PLAIN.replace("ö", "o\u0308"),
                PLAIN.replace("Anna J", "Anna\u00A0J"))) {
            try (UploadFinder finder = read(same)) {
                holds(finder);
                assertEquals(List.of(), finder.remarks(), same);
            }
        }
    }

    @Test
    @DisplayName("may be what a platform gives, with the folders added")
    void platforms() throws Exception {
        try (UploadFinder finder = read("""
                First Name,Last Name,SID,Email,Submission Time,Path
                Anna,Berg,s1,anna@example.org,2026-10-09 20:00:00 -0700,one
                """)) {
            assertEquals(List.of(new Student("s1", "Anna Berg", "anna@example.org")), ClassFiles.students(finder));
            assertEquals(Optional.of(Instant.parse("2026-10-10T03:00:00Z")), finder.uploads().getFirst().submittedAt());
        }
    }

    @Test
    @DisplayName("has rows for attempts, for revisions of clones, and for those who have handed in nothing")
    void rows() throws Exception {
        try (UploadFinder finder = read("""
                student,path,name,email,commit
                ann,one,,,
                ann,two,Ann Lee,,v2
                ann,git:three@HEAD,,ann@example.org,
                bob,,,,
                """)) {
            assertEquals(
                    List.of(new Student("ann", "Ann Lee", "ann@example.org"), Student.of("bob")), ClassFiles.students(finder));
            assertEquals(
                    List.of(
                            folder.resolve("one").toString(), "git:" + folder.resolve("two") + "@v2",
                            "git:three@HEAD"),
                    finder.uploads().stream().map(one -> one.path()).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"'clone/lab,final', true", "'git:clone/lab@final,', true", "'clone/lab,', false"})
    @DisplayName("changes with the refs of the clone around a folder, if its row names a revision")
    void refsOfEnclosingClone(String pathAndCommit, boolean changes) throws Exception {
        Files.createDirectories(folder.resolve("clone/lab"));
        Files.createDirectories(folder.resolve("clone/.git/objects"));
        Files.writeString(folder.resolve("clone/.git/HEAD"), "ref: refs/heads/main");
        Path tag = Files.createDirectories(folder.resolve("clone/.git/refs/tags")).resolve("final");
        Path roster = Files.writeString(folder.resolve("roster.csv"), "student,path,commit\nann," + pathAndCommit + "\n");
        Files.writeString(tag, "1".repeat(40));
        ContentDigest.Both before = ContentDigest.of(roster);

        Files.writeString(tag, "2".repeat(40));

        assertEquals(changes, !before.equals(ContentDigest.of(roster)));
    }

    @Test
    @DisplayName("may spell a path with other umlauts than the disk")
    void umlauts() throws Exception {
        Files.createDirectory(folder.resolve("Jo\u0308rg"));
        try (UploadFinder finder = read("student,path\nj,J\u00F6rg\n")) {
            assertTrue(Files.isDirectory(Path.of(finder.uploads().getFirst().path())));
        }
    }

    @Test
    @DisplayName("names columns that are not used, with what they may have been meant for")
    void unknownColumns() throws Exception {
        try (UploadFinder finder = read("student,path,sumbitted at,Section\na,b,2026-10-09T20:00:00Z,1\n")) {
            assertEquals(
                    List.of("roster.csv has columns that are not used: \"sumbitted at\" (did you mean \"submitted_at\"?),"
                            + " \"Section\""),
                    finder.remarks());
        }
    }

    @Test
    @DisplayName("is refused with the row that a spreadsheet shows, the value and the way out")
    void unfit() throws Exception {
        assertTrue(message("who,where\na,b\n").contains("student and path; it has: who, where"));
        assertTrue(message("student,paths\na,b\n").endsWith("is \"paths\" a misspelling of path?"));
        String time = message("Autumn\n\nstudent,path,submitted_at\n,,\na,b,2026-10-09 20:00\n");
        assertTrue(time.contains("row 5 has the time \"2026-10-09 20:00\": it has no UTC offset"), time);
        assertTrue(time.contains("timeZone"), time);
        assertTrue(message("student,path\n\"two\nlines\",b\n,c\n").contains("row 3 has no student id"));
        assertTrue(message("").contains("is empty"));
    }

    @Test
    @DisplayName("may have times by the clock of a place")
    void zone() throws Exception {
        Path roster = Files.writeString(folder.resolve("r.csv"), "student,path,submitted_at\na,b,9.10.2026 20:00\n");
        try (UploadFinder finder = ClassFiles.find(roster, Optional.of(ZoneId.of("Europe/Berlin")))) {
            assertEquals(Optional.of(Instant.parse("2026-10-09T18:00:00Z")), finder.uploads().getFirst().submittedAt());
        }
    }

    private String message(String text) {
        return assertThrows(UnusableDataException.class, () -> {
            try (UploadFinder finder = read(text)) {
                finder.requireAllRows();
            }
        }).getMessage();
    }
}
