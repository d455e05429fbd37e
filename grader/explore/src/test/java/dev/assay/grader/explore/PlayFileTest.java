package dev.assay.grader.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.PlayOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlayFileTest {
    private static final PlayFile PLAY = new PlayFile(
            "lab",
            "1.0",
            new Branch("ü", new PlayOrder.Start("P6", 1, Long.MIN_VALUE, List.of(Long.MAX_VALUE), List.of()),
                    List.of(new Branch.Turn("run 5", "<note>"))),
            new PlayOutcome(List.of("0", "1"), "M1", "Broken."));
    private static final String TEXT = new String(PLAY.bytes(), StandardCharsets.UTF_8);

    private static String refusal(String text) {
        return assertThrows(PlayRefused.class, () -> PlayFile.read(text.getBytes(StandardCharsets.UTF_8))).getMessage();
    }

    @Test
    void whatIsWrittenIsRead() throws PlayRefused {
        assertTrue(PlayFile.isOne(PLAY.bytes()));
        assertEquals(PLAY, PlayFile.read(PLAY.bytes()));
    }

    @Test
    void onlyASessionWithEditsHasTheVersionThatOlderReleasesRefuse() throws PlayRefused {
        PlayOrder.Start start = new PlayOrder.Start("P6", 1, 2, List.of(), List.of(Long.MIN_VALUE));
        PlayFile edited = new PlayFile("lab", "1.0", new Branch("edited", start, List.of()), PLAY.outcome());
        assertEquals(edited, PlayFile.read(edited.bytes()));
        assertTrue(new String(edited.bytes(), StandardCharsets.UTF_8).contains("assay/play/v2"));
        assertTrue(TEXT.contains("assay/play/v1") && !TEXT.contains("edits"), TEXT);
    }

    @Test
    void whatIsWrongIsNamed() {
        for (String field : List.of("schema", "lab", "version", "name", "start", "steps", "outcome")) {
            assertTrue(refusal(TEXT.replace('"' + field + "\":", "\"other\":")).contains(field), field);
        }
        assertTrue(refusal(TEXT.replace("/v1", "/v3")).contains("schema"));
        assertTrue(refusal(TEXT.replace("run 5", "run \\\"")).startsWith("steps[0].move is"));
        assertTrue(refusal(TEXT.substring(0, 40)).contains("at line 3"));
        assertTrue(refusal(TEXT.replace("" + Long.MAX_VALUE, "1e99")).startsWith("start.acts[0] is"));
    }
}
