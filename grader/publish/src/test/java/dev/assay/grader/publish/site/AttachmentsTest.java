package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttachmentsTest {
    @Test
    void onlyHandoutFilesOfReleasedLabsArePublished(@TempDir Path pack) throws IOException {
        List<String> published =
                List.of("figures/two/a.pdf", "one.pdf", "syllabus.pdf", "three-d-spec.pdf", "threes.pdf");
        List<String> withheld = List.of(
                "two.md",
                "three.md",
                "three.pdf",
                "figures/three/a.pdf",
                "three/data.csv",
                "Three-spec.pdf",
                "data/three.csv",
                "three_data/a.csv",
                "two-more.pdf",
                "elsewhere-hints.pdf",
                "../labs/two-more/a",
                "../labs/three-d/a",
                "../labs/one/a",
                "../labs/two/a",
                "../labs/three/a");
        StringBuilder handout =
                new StringBuilder("[gone](gone.pdf) [web](https://example.org/a.pdf) `[code](other.pdf)`");
        for (String link : Stream.concat(published.stream(), withheld.stream()).toList()) {
            Path file = pack.resolve("handouts").resolve(link).normalize();
            Files.createDirectories(file.getParent());
            Files.writeString(file, link);
            handout.append(" [text](%s#page=2)".formatted(link));
        }

        Set<String> found = new Attachments(
                        List.of(pack), new Attachments.Labs(Set.of("one", "two", "three-d"), Set.of("elsewhere")))
                .of("handouts/one.md", handout.toString())
                .keySet();

        assertEquals(published.stream().map("handouts/"::concat).toList(), List.copyOf(found));
    }
}
