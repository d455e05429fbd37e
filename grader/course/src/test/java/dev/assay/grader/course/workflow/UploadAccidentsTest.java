package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** However a correct solution is uploaded, no export has a lower grade for it. */
@Tag("slow")
class UploadAccidentsTest {
    private static final List<String> NAMES = List.of(
            "%s.java",
            "%s.java.txt",
            "%S.JAVA",
            "%s",
            "%s.zip",
            "%s (1).java",
            "%s-2.java",
            "Doe_%s.java",
            "%s.java.java",
            "%s?.java",
            "C:\\hw\\%s.java");
    private static final List<String> ENCODINGS = List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252", "GBK");
    private static final List<String> PLACES =
            List.of("", "hw.zip!", "hw.zip!hw/src/main/java/calc/", "%s-part.zip!", "work!src/", "all.zip!inner.zip!");

    enum Reader {
        CANVAS,
        MOODLE,
        FOLDER
    }

    enum Harm {
        NONE,
        OTHER_PACKAGE,
        NO_PACKAGE,
        OLD_COPY,
        OLD_COPY_IN_ARCHIVE,
        RICH_TEXT,
        UTF_16_WITHOUT_MARK,
        RAR
    }

    /** What happens to one file. In a place, "!" follows the name of an archive. */
    record Accident(String name, String encoding, String place, Harm harm) {}

    record Uploaded(Reader reader, List<Accident> accidents, boolean hasUnassignedFile) {}

    @Provide
    Arbitrary<List<Uploaded>> classes() {
        Arbitrary<Accident> accidents = Combinators.combine(
                        Arbitraries.oneOf(Arbitraries.just("%s.java"), Arbitraries.of(NAMES)),
                        Arbitraries.of(ENCODINGS),
                        Arbitraries.of(PLACES),
                        Arbitraries.oneOf(Arbitraries.just(Harm.NONE), Arbitraries.of(Harm.class)))
                .as(Accident::new);
        return Combinators.combine(
                        Arbitraries.of(Reader.class), accidents.list().ofSize(3), Arbitraries.of(true, false))
                .as(Uploaded::new)
                .list()
                .ofSize(40);
    }

    @Property(tries = 10, seed = "7", shrinking = ShrinkingMode.OFF, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void aGradeIsCleanOrWithheldWithAReason(@ForAll("classes") List<Uploaded> uploads, @ForAll boolean countsLast)
            throws Exception {
        Term term = grade(uploads, countsLast);
        for (Mark mark : term.releasedMarks("kv")) {
            Uploaded upload = uploadOf(mark, uploads);
            boolean isHarmless = upload.accidents().stream().allMatch(one -> one.harm() == Harm.NONE);
            if (isHarmless
                    || term.doubts("kv").untested().stream()
                            .noneMatch(one -> one.mark().student().equals(mark.student()))) {
                assertEquals(
                        Optional.of(100_00),
                        mark.points(),
                        () -> upload + " " + mark.attempt().flatMap(Attempt::receipt));
            } else {
                assertEquals(Optional.empty(), mark.points(), upload::toString);
            }
        }
    }

    @Example
    void namesAndEncodingsAloneNeverWithholdAGrade() throws Exception {
        List<Uploaded> uploads = new ArrayList<>();
        for (Reader reader : Reader.values()) {
            for (String name : NAMES) {
                uploads.add(new Uploaded(
                        reader,
                        Collections.nCopies(
                                3, new Accident(name, ENCODINGS.get(uploads.size() % ENCODINGS.size()), "", Harm.NONE)),
                        false));
            }
        }
        for (Mark mark : grade(uploads, false).releasedMarks("kv")) {
            assertEquals(
                    Optional.of(100_00), mark.points(), uploadOf(mark, uploads).toString());
        }
    }

    private static Uploaded uploadOf(Mark mark, List<Uploaded> uploads) {
        return uploads.get(Integer.parseInt(mark.student().id().replaceAll("\\D", "")) - 100);
    }

    private static Term grade(List<Uploaded> uploads, boolean countsLast) throws Exception {
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            CourseFixture course = CalcLab.course(temporary.folder());
            course.configure("'attempts': '%s', 'labs': {'kv': {'submissions': 'in.zip'}}"
                    .formatted(countsLast ? "last" : "best"));
            Map<String, byte[]> download = new TreeMap<>();
            for (int i = 0; i < uploads.size(); i++) {
                String name = "student" + (char) ('a' + i / 26) + (char) ('a' + i % 26);
                for (var file : packed(files(uploads.get(i))).entrySet()) {
                    String prefix = switch (uploads.get(i).reader()) {
                        case CANVAS -> "%s_%d_%d_".formatted(name, 100 + i, 5000 + download.size());
                        case MOODLE -> "%s_%d_assignsubmission_file/".formatted(name, 100 + i);
                        case FOLDER -> "s%d/".formatted(100 + i);
                    };
                    download.put(prefix + file.getKey(), file.getValue());
                }
            }
            course.write("in.zip", zip(download));
            course.update();
            assertEquals(uploads.size(), course.term().marks().size());
            return course.term();
        }
    }

    private static Map<String, byte[]> files(Uploaded upload) {
        Map<String, byte[]> files = new TreeMap<>();
        files.put("notes.txt", ("I began with this:\n" + CalcLab.STUB).getBytes(StandardCharsets.UTF_8));
        if (upload.hasUnassignedFile()) {
            files.put("Extra.java", CalcLab.EXTRA.getBytes(StandardCharsets.UTF_8));
        }
        for (int i = 0; i < 3; i++) {
            Accident accident = upload.accidents().get(i);
            String type = List.of("Calc", "Stats", "Util").get(i);
            String code = List.of(CalcLab.CALC, CalcLab.STATS, CalcLab.UTIL).get(i) + "// caf\u00e9\n";
            if (accident.harm() == Harm.OLD_COPY || accident.harm() == Harm.OLD_COPY_IN_ARCHIVE) {
                files.put(
                        (accident.harm() == Harm.OLD_COPY ? "" : "v1.zip!") + type + ".java",
                        code.replace("= ", "= 1 + ").getBytes(StandardCharsets.UTF_8));
            }
            String text = switch (accident.harm()) {
                case OTHER_PACKAGE -> code.replace("package calc", "package org.example");
                case NO_PACKAGE -> code.replace("package calc;", "");
                case RICH_TEXT -> "{\\rtf1 " + code.replace("{", "\\{").replace("}", "\\}") + "}";
                default -> code;
            };
            String encoding = accident.harm() == Harm.UTF_16_WITHOUT_MARK ? "UTF-16LE" : accident.encoding();
            // An archive with an absolute path is refused as a whole.
            String name = accident.place().isEmpty()
                    ? accident.name()
                    : accident.name().replace("C:", "C");
            files.put(
                    accident.place().formatted(type) + name.formatted(type),
                    accident.harm() == Harm.RAR
                            ? "Rar!\32\7\0".getBytes(StandardCharsets.UTF_8)
                            : text.getBytes(Charset.forName(encoding)));
        }
        return files;
    }

    private static Map<String, byte[]> packed(Map<String, byte[]> files) throws IOException {
        Map<String, byte[]> top = new TreeMap<>();
        Map<String, Map<String, byte[]>> archives = new TreeMap<>();
        files.forEach((path, bytes) -> {
            String[] parts = path.split("!", 2);
            (parts.length == 1 ? top : archives.computeIfAbsent(parts[0], _ -> new TreeMap<>()))
                    .put(parts[parts.length - 1], bytes);
        });
        for (var archive : archives.entrySet()) {
            top.put(archive.getKey(), zip(packed(archive.getValue())));
        }
        return top;
    }

    static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
