package dev.assay.grader.core.stub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.intake.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which methods count as unwritten when their TODOs are still there. */
class SkeletonStubsTest {
    private static final String SKELETON = """
            class Answers {
                int count;
                double rate() {
                    // TODO Return the rate.
                    throw new UnsupportedOperationException("Answers.rate");
                }
                Object owner() {
                    // TODO Return the owner.
                    throw new UnsupportedOperationException("Answers.owner");
                }
                boolean leads() {
                    return false; // TODO Say whether you lead.
                }
                void start() {
                    // TODO Start.
                }
                void tick() {
                    count++;
                    // TODO Do what is due.
                }
            }
            """;
    private static final List<String> METHODS =
            List.of("Answers.rate", "Answers.owner", "Answers.leads", "Answers.start", "Answers.tick");

    @TempDir
    Path folder;

    private List<String> unwritten(String source, List<SourceFile> skeleton) throws IOException {
        Path file = Files.writeString(folder.resolve("Answers.java"), source);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()));
        var classes = new Compiled.Classes(
                new TreeMap<>(Map.of("Answers", Files.readAllBytes(folder.resolve("Answers.class")))),
                Map.of("Answers", "Answers.java"),
                List.of());
        return new SkeletonStubs(METHODS, Set.of())
                .leftIn(classes, files(source), SkeletonCode.of(skeleton)).stream()
                        .map(Stub::name)
                        .toList();
    }

    private static List<SourceFile> files(String source) {
        return List.of(SourceFile.of("Answers.java", source));
    }

    @Test
    void theSkeletonsCodeIsUnwrittenHoweverItIsLaidOut() throws IOException {
        String reformatted = SKELETON.replace("() {", "( )\n{ // mine").replace("    ", "\t");

        assertEquals(METHODS, unwritten(reformatted, files(SKELETON)));
    }

    @Test
    void anAnswerIsWrittenWhereverItsTodoStays() throws IOException {
        String answered = SKELETON.replace("throw new UnsupportedOperationException(\"Answers.rate\")", "return 0")
                .replace("throw new UnsupportedOperationException(\"Answers.owner\")", "return null")
                .replace("return false", "return true")
                .replace("// TODO Start.", "count = 1;\n// TODO Start.")
                .replace("count++;", "count++;\ncount *= 2;");

        assertEquals(List.of(), unwritten(answered, files(SKELETON)));
    }

    @Test
    void withoutASkeletonOnlyThrowingAndEmptyMethodsAreUnwritten() throws IOException {
        assertEquals(List.of("Answers.rate", "Answers.owner", "Answers.start"), unwritten(SKELETON, List.of()));
    }
}
