package dev.assay.grader.course.workflow;

import static dev.assay.grader.course.FakeCourse.LAB;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Uploads;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.workflow.FaultyMachine.Fault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fails each database call on an upload's way to an attempt, in a store that stays open. A receipt must mean that the
 * upload is stored, and the client's retry and the server's next round must leave exactly one attempt.
 */
@Tag("slow")
class UploadFaultSweepTest {
    private static final String PLACES = "dev.assay.grader.course.store.ClassStoreTest#places";

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(PLACES)
    void everyAcknowledgedUploadBecomesExactlyOneAttempt(String where) throws Exception {
        try (FakeCourse witness = FakeCourse.in(folder, where);
                FaultyMachine machine = new FaultyMachine(url(witness));
                ClassStore store = ClassStore.open(witness.place)) {
            serve(store, "warm", "warm", new ArrayList<>());
            List<String> calls = machine.run(Fault.NONE, () -> serve(store, "clean", "clean", new ArrayList<>()));
            int acknowledged = 0;
            List<Fault> faults = FaultSweepTest.faults(calls);
            for (Fault fault : faults) {
                String account = "student" + faults.indexOf(fault);
                String step = fault + " " + calls.get(fault.index());
                List<ServerUpload> receipts = new ArrayList<>();
                machine.run(fault, () -> {
                    try {
                        serve(store, account + " first", account, receipts);
                    } catch (StoreException reported) {
                        assertTrue(fault.isLasting(), step + ": a single failure is retried");
                    }
                });
                for (ServerUpload receipt : receipts) {
                    acknowledged++;
                    assertArrayEquals(
                            Uploads.archive(receipt.id()),
                            witness.store.uploads().archive(receipt.id()),
                            step);
                }

                serve(store, account + " retry", account, receipts);

                assertEquals(receipts.getFirst().id(), receipts.getLast().id(), step);
                assertEquals(1, witness.store.uploads().of(LAB, Set.of(account)).size(), step);
                assertEquals(
                        List.of(Uploads.submission(receipts.getFirst())),
                        store.snapshot().labs().get(LAB).deliveries().stream()
                                .map(Delivery::submission)
                                .filter(row -> row.account().equals(account))
                                .toList(),
                        step);
            }
            assertTrue(acknowledged > 0 && acknowledged < faults.size(), "some requests fail, and some do not");
            assertEquals(List.of(), witness.store.uploads().unfiled());
            StoreCheck.inspect(witness.place);
        }
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    void onlyTheCommitOfAnUploadWaitsForTheDisk(String where) throws Exception {
        try (FakeCourse witness = FakeCourse.in(folder, where);
                FaultyMachine machine = new FaultyMachine(url(witness));
                ClassStore store = ClassStore.open(witness.place)) {
            List<String> calls =
                    machine.run(Fault.NONE, () -> Uploads.file(store, List.of(Uploads.add(store, "a", "ada"))));

            assertEquals(
                    where.equals("file")
                            ? List.of("full", "commit", "normal", "commit")
                            : List.of("on", "commit", "commit"),
                    calls.stream()
                            .filter(call -> call.contains("synchronous") || call.startsWith("commit"))
                            .map(call -> call.replaceFirst(".*?\\b(full|normal|on)\\b.*", "$1")
                                    .strip())
                            .toList());
        }
    }

    private static String url(FakeCourse course) {
        return (ClassStore.fileOf(course.place).isPresent() ? "jdbc:sqlite:" : "jdbc:") + course.place;
    }

    /** One request, whose idempotency key is the account, and then one round of the server. */
    private static void serve(ClassStore store, String id, String account, List<ServerUpload> receipts) {
        receipts.add(Uploads.add(store, id, LAB, account, account));
        List<ServerUpload> unfiled = store.uploads().unfiled();
        if (!unfiled.isEmpty()) {
            Uploads.file(store, unfiled);
        }
    }
}
