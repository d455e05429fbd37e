package dev.assay.labs.mapreduce.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.SharedFiles;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of {@link SharedFiles}. */
@DisplayName("Shared files, in a real folder and simulated")
final class SharedFilesTest {
    private static final Pair PLAIN = new Pair("k", "v");
    private static final Pair ODD = new Pair("a=b\n", "");

    @TempDir
    Path folder;

    private void onBoth(Consumer<SharedFiles> steps) {
        steps.accept(new FolderFiles(folder));
        World world = new World(World.Setup.quiet(Schedule.of(1), "mapreduce"));
        Request<String> simulated = world.instance("a").begin("steps", () -> {
            steps.accept(new SimulatedFiles(world, new RunLimits(world)));
            return "done";
        });
        world.runToRest();
        assertTrue(simulated.isAnswered());
    }

    @Test
    @DisplayName("an append creates its file even without pairs, and adds at the end")
    void appends() {
        onBoth(files -> {
            files.append("a/b", List.of());
            List<Pair> earlier = files.read("a/b");
            files.append("a/b", List.of(PLAIN));
            files.append("a/b", List.of(ODD, ODD));
            assertEquals(List.of(), earlier);
            assertEquals(List.of(PLAIN, ODD, ODD), files.read("a/b"));
        });
    }

    @Test
    @DisplayName("an append of more than 20 pairs changes nothing")
    void tooMany() {
        onBoth(files -> {
            files.append("a", Collections.nCopies(20, PLAIN));
            assertThrows(IllegalArgumentException.class, () -> files.append("a", Collections.nCopies(21, PLAIN)));
            assertEquals(20, files.read("a").size());
        });
    }

    @Test
    @DisplayName("a renamed file has its new name only")
    void renames() {
        onBoth(files -> {
            files.append("a", List.of(PLAIN));
            assertTrue(files.rename("a", "b"));
            assertEquals(List.of(PLAIN), files.read("b"));
            assertThrows(IllegalArgumentException.class, () -> files.read("a"));
            assertThrows(IllegalArgumentException.class, () -> files.rename("a", "c"));
        });
    }

    @Test
    @DisplayName("a rename to a name that is taken, if only by an empty file, changes nothing")
    void taken() {
        onBoth(files -> {
            files.append("a", List.of(PLAIN));
            files.append("b", List.of());
            assertFalse(files.rename("a", "b"));
            assertFalse(files.rename("a", "a"));
            assertEquals(List.of(PLAIN), files.read("a"));
            assertEquals(List.of(), files.read("b"));
        });
    }
}
