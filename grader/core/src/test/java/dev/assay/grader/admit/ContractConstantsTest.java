package dev.assay.grader.admit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.compile.TinyLab;
import dev.assay.kit.port.Versioned;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Static fields whose type is a generic record of the kit or of a contract. */
class ContractConstantsTest {
    @Test
    void such_a_record_is_a_constant_exactly_if_it_is_made_of_constants(@TempDir Path temp) throws URISyntaxException {
        Compiler.Contract tiny = TinyLab.contract(temp);
        List<Path> classPath = List.of(tiny.classPath().getFirst(),
                Path.of(Versioned.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        try (Compiler compiler = new Compiler()) {
            Compiled compiled = compiler.compile(
                    TinyLab.submission(Map.of("tiny/Solution.java", TinyLab.SOLUTION, "tiny/More.java", """
                            package tiny;
                            import dev.assay.kit.port.Versioned;
                            class More {
                                static final Versioned<String> ABSENT = new Versioned<>(0, "");
                                static final Versioned<int[]> COUNTER = new Versioned<>(0, new int[1]);
                                static final Versioned<?> NESTED = new Versioned<>(0, new Versioned<>(0, new int[1]));
                                Object[] all() { return new Object[] {ABSENT, COUNTER, NESTED}; }
                            }
                            """)),
                    new Compiler.Contract(classPath, "tiny", tiny.entry(), tiny.solution()));
            Admission admission =
                    new AdmissionCheck(classPath, TinyLab.runtime(), tiny.entry()).admit((Compiled.Classes) compiled);
            assertEquals(List.of(5, 6), ((Admission.Refused) admission).refusals().stream().map(Refusal::line).toList());
        }
    }
}
