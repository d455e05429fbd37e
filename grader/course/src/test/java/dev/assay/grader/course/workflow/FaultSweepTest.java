package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.workflow.ClassUpdate.Outcome;
import dev.assay.grader.course.workflow.FaultyMachine.Fault;
import dev.assay.grader.course.workflow.FaultyMachine.Moment;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fails each database call and each file write of an update in turn. An update that still succeeds, and in any case the
 * next one, must leave the export and the feedback of a clean run.
 */
@Tag("slow")
class FaultSweepTest {
    private static final String PLACES = "dev.assay.grader.course.store.ClassStoreTest#places";
    private static final int SAMPLE_STRIDE = 97;
    private static final String FOR_TABLES = "do $$ declare t text; begin for t in select tablename from pg_tables"
            + " where schemaname = 'sweep' loop execute format('%s', t); end loop; end $$";

    @TempDir
    Path temporary;

    private CourseFixture course;
    private boolean hasSucceeded;

    @ParameterizedTest
    @MethodSource(PLACES)
    void aSampleOfFaults(String place) throws Exception {
        sweep(place, false, SAMPLE_STRIDE);
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    @Tag("nightly")
    void everyFaultOfALaterUpdate(String place) throws Exception {
        sweep(place, false, 1);
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    @Tag("nightly")
    void aSampleOfFaultsOfTheFirstUpdate(String place) throws Exception {
        sweep(place, true, 7);
    }

    private void sweep(String place, boolean isFirst, int stride) throws Exception {
        boolean isFile = place.equals("file");
        Path folder = temporary.resolve("course");
        course = ThreeStudents.course(
                folder, isFile ? folder.resolve("class.db").toString() : place + "&currentSchema=sweep");
        Callable<?> reset = prepare(isFile, isFirst);
        if (isFirst) {
            // The first update in a JVM makes calls that later ones do not repeat.
            course.update();
            reset.call();
        }
        try (FaultyMachine machine = new FaultyMachine(course.url())) {
            List<String> calls = machine.run(Fault.NONE, this::update);
            String expected = result();
            assertTrue(hasSucceeded && expected.contains(isFirst ? "cy,cy,,kv,21," : "cy,cy,,kv,41,"), expected);
            List<Fault> faults = sample(calls, stride);
            List<String> wrong = new ArrayList<>();
            for (Fault fault : faults) {
                reset.call();
                String call = machine.run(fault, this::update).get(fault.index());
                boolean isFalseSuccess = hasSucceeded && !expected.equals(result());
                update();
                if (isFalseSuccess || !hasSucceeded || !expected.equals(result())) {
                    wrong.add(fault + " " + call);
                }
            }
            String summary = "%d calls, %d faults tried, %d wrong".formatted(calls.size(), faults.size(), wrong.size());
            System.out.println(summary);
            assertEquals("", String.join("\n", wrong), summary);
        }
    }

    /** Creates the state before the update, and returns what restores it. */
    private Callable<?> prepare(boolean isFile, boolean isFirst) throws Exception {
        String empty = "drop schema if exists sweep, saved cascade; create schema sweep; create schema saved";
        if (!isFile) {
            course.execute(empty);
        }
        if (!isFirst) {
            course.update();
            ThreeStudents.correctAda(course);
            ThreeStudents.submit(course, 20);
        }
        if (!isFile) {
            course.execute(FOR_TABLES.formatted("create table saved.%1$I as table %1$I"));
        }
        Map<Path, byte[]> saved = files(course.folder);
        return () -> {
            Folders.delete(course.folder);
            for (var file : saved.entrySet()) {
                Files.createDirectories(file.getKey().getParent());
                Files.write(file.getKey(), file.getValue());
            }
            if (!isFile) {
                course.execute(
                        isFirst ? empty : FOR_TABLES.formatted("delete from %1$I; insert into %1$I table saved.%1$I"));
            }
            return null;
        };
    }

    /** Always includes a full disk under a download's transaction, an archive that is being unpacked, and the last file. */
    private static List<Fault> sample(List<String> calls, int stride) {
        List<Fault> all = faults(calls);
        return all.stream()
                .filter(fault -> all.indexOf(fault) % stride == 0
                        || (fault.index() == calls.lastIndexOf("file move") && fault.moment() == Moment.BEFORE)
                        || (fault.moment() == Moment.MIDWAY
                                && calls.get(fault.index()).matches(".*(into delivery .*|createTempFile)")))
                .toList();
    }

    /** A query has no effect, so its moments are alike. Only database calls are retried. */
    static List<Fault> faults(List<String> calls) {
        List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            boolean isQuery = calls.get(i).startsWith("executeQuery");
            for (Moment moment : isQuery ? List.of(Moment.AFTER) : List.of(Moment.values())) {
                if (!isQuery) {
                    faults.add(new Fault(i, moment, false));
                }
                if (!calls.get(i).startsWith("file")) {
                    faults.add(new Fault(i, moment, true));
                }
            }
        }
        return faults;
    }

    private void update() {
        try {
            hasSucceeded = course.update() == Outcome.UP_TO_DATE;
        } catch (UserFacingException | DiskFailure | IOException reported) {
            hasSucceeded = false;
        } catch (InterruptedException | UnusableDataException e) {
            throw new AssertionError(e);
        }
    }

    private String result() throws IOException {
        StringBuilder all = new StringBuilder(course.exportedCsv());
        files(course.folder.resolve("feedback"))
                .forEach((file, bytes) -> all.append(file).append(Sha256.hex(bytes)));
        return all.toString();
    }

    private static Map<Path, byte[]> files(Path folder) throws IOException {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readAllBytes(file));
            }
        }
        return files;
    }
}
