package dev.assay.grader.sandbox.examine;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.SampleLab;
import dev.assay.grader.sandbox.isolate.SandboxLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A child that is kept")
class ReusedChildrenTest {
    private final ChildProcess.Source source = mock(ChildProcess.Source.class);
    private final ChildProcess first = mock(ChildProcess.class);
    private final ChildProcess second = mock(ChildProcess.class);
    private final ReusedChildren children = new ReusedChildren(source, new TestProcessPool(1), true);

    private Path jar;
    private List<String> command = List.of("java");
    private Set<SandboxLayer> layers = Set.of(SandboxLayer.FILES);

    @BeforeEach
    void children(@TempDir Path folder) throws IOException {
        jar = Files.writeString(folder.resolve("hidden.jar"), "one");
        when(source.start(any(), anyBoolean())).thenReturn(first, second);
        when(source.launch(any())).thenAnswer(_ -> Optional.of(Launch.of(command, List.of(jar), layers)));
    }

    @Test
    @DisplayName("gets the next submission to the same lab when all is said")
    void again() throws IOException {
        examine(children);
        examine(children);
        assertStarted(1);
        verify(first, never()).close();
    }

    @Test
    @DisplayName("is ended when it has not said all, and when a second try wants one without a past")
    void failed() throws IOException {
        children.start(SampleLab.LAB, false).close();
        verify(first).close();
        examine(children);
        children.start(SampleLab.LAB, true);
        assertStarted(3);
    }

    @Test
    @DisplayName("is not used again when it was killed after its last frame")
    void killed() throws IOException {
        try (ChildProcess child = children.start(SampleLab.LAB, false)) {
            child.kill();
            child.done();
        }
        examine(children);
        assertStarted(2);
    }

    @Test
    @DisplayName("is ended when another command line is needed")
    void otherCommand() throws IOException {
        examine(children);
        command = List.of("java", "-Xint");
        assertReplaced();
    }

    @Test
    @DisplayName("is ended when the sandbox has other layers")
    void otherSandbox() throws IOException {
        examine(children);
        layers = Set.of();
        assertReplaced();
    }

    @Test
    @DisplayName("is ended when one of its jars was replaced, even by one of the same size and time")
    @DisabledOnOs(OS.WINDOWS)
    void replacedJar() throws IOException {
        examine(children);
        Path next = Files.writeString(jar.resolveSibling("next.jar"), "two");
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(jar));
        Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
        assertReplaced();
    }

    @Test
    @DisplayName("is never one that its source does not want reused")
    void notReusable() throws IOException {
        when(source.launch(any())).thenReturn(Optional.empty());
        examine(children);
        verify(first).close();
    }

    @Test
    @DisplayName("outlives its examiner in a shared pool, until the pool is closed")
    void shared() throws IOException {
        try (TestProcessPool pool = new TestProcessPool(2)) {
            for (String lab : List.of("a", "b", "a", "b")) {
                command = List.of("java", lab);
                ReusedChildren one = new ReusedChildren(source, pool, false);
                examine(one);
                one.endIdle();
            }
            assertStarted(2);
            verify(first, never()).close();
        }
        verify(first).close();
        verify(second).close();
    }

    @Test
    @DisplayName("is not used again when its tests have left it unfit")
    void spent() throws IOException {
        try (ChildProcess child = children.start(SampleLab.LAB, false)) {
            child.spent();
        }
        assertReplaced();
    }

    @Test
    @DisplayName("of the standard runtime is reused only in a shared pool, and never by an examiner that grades")
    void standardRuntime() throws IOException {
        Lab lab = mock(Lab.class, RETURNS_DEEP_STUBS);
        when(lab.manifest().has(Capability.PRIVATE_FOLDER)).thenReturn(true);
        when(source.sharingProbes(any())).thenReturn(source);
        try (TestProcessPool pool = new TestProcessPool(1)) {
            for (ChildProcess.Source one : List.of(children, new ReusedChildren(source, pool, false), children.sharing(pool))) {
                for (int run = 0; run < 2; run++) {
                    try (ChildProcess child = one.start(lab, false)) {
                        child.done();
                    }
                }
            }
        }
        assertStarted(2 + 2 + 1);
    }

    private void assertReplaced() throws IOException {
        examine(children);
        verify(first).close();
        assertStarted(2);
    }

    private void assertStarted(int processes) throws IOException {
        verify(source, times(processes)).start(any(), anyBoolean());
    }

    private static void examine(ReusedChildren from) throws IOException {
        try (ChildProcess child = from.start(SampleLab.LAB, false)) {
            child.done();
        }
    }
}
