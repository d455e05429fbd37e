package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.platform.Classroom50Bundle;
import dev.assay.grader.publish.platform.JavaRuntime;
import dev.assay.grader.publish.platform.PackageSelfTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What publishing does with a package that grades differently, cannot grade, or cannot be tested. */
@EnabledOnOs(OS.LINUX)
class PackageSelfTestIT {
    private final Installation program = Installation.fromSystemProperties();
    private final Lab lab = program.labFolders().lab("key-value-server");
    private final List<String> said = new ArrayList<>();

    @TempDir
    Path folder;

    @Test
    void aSoundPackagePassesAndThePublicOneHasNoKey() throws Exception {
        Program assay = new Program(folder);
        assay.run("class", "init", "--lab", "key-value-server");
        String key = Files.readString(folder.resolve("course.key")).strip();
        Program.Result result = assay.run("publish", "classroom50", "--course", "course.json", "--out", "out");

        assertEquals(0, result.exitCode(), result.err());
        assertTrue(result.err().contains("the reference solution of key-value-server passes all"), result.err());
        new Bundle()
                .addAll("", folder.resolve("out"))
                .items()
                .forEach((path, file) ->
                        assertFalse(new String(file.bytes(), StandardCharsets.ISO_8859_1).contains(key), path));
    }

    @Test
    void stretchGoalsThatTheReferenceLeavesOutAreNoCauseForAWarning() throws Exception {
        Program.Result result = new Program(folder).run("publish", "prairielearn", "raft-election", "--out", "out");

        assertEquals(0, result.exitCode(), result.err());
        assertTrue(result.err().contains("passes all tests in the package, except the optional S1, S2"), result.err());
        assertFalse(result.err().contains("assay verify"), result.err());
    }

    @Test
    void aPackageThatCannotGradeFailsWithItsOwnMessage() {
        String message = failure(new Bundle().add("assay/assay", "echo no Java >&2; exit 4"));

        assertTrue(message.endsWith("exit code 4:\nno Java"), message);
    }

    @Test
    @Tag("nightly")
    void aPackageWithOtherResultsFails() throws Exception {
        Bundle bundle = new Bundle();
        new Classroom50Bundle(program)
                .of(lab)
                .items()
                .forEach((path, item) -> bundle.add(path.equals("assay/assay") ? "assay/real" : path, item.bytes()));
        String skeleton = Checkout.root().resolve("skeletons/key-value-server").toString();
        bundle.add("assay/assay", "shift 3; exec sh assay/real grade key-value-server '%s' \"$@\"".formatted(skeleton));

        String message = failure(bundle);

        assertTrue(message.contains("does not pass P1") && message.contains("passes every test on this"), message);
    }

    @Test
    void aRuntimeForAnotherProcessorIsReportedAsUntested() throws Exception {
        new Bundle()
                .add("release", "JAVA_VERSION=\"25\"\nOS_NAME=\"Linux\"\nOS_ARCH=\"riscv64\"\n")
                .addProgram("bin/jlink", new byte[0])
                .writeFolder(folder);
        Path marker = folder.resolve("started");

        new PackageSelfTest(program, new Bundle().add("assay/assay", "touch " + marker))
                .with(new JavaRuntime(folder))
                .run(List.of(lab), said::add);

        assertTrue(said.getLast().contains("was not tested, because its Java is for riscv64"), said::toString);
        assertFalse(Files.exists(marker));
    }

    private String failure(Bundle bundle) {
        PackageSelfTest selfTest = new PackageSelfTest(program, bundle).withPublicTestsOnly();
        return assertThrows(UserFacingException.class, () -> selfTest.run(List.of(lab), said::add))
                .getMessage();
    }
}
