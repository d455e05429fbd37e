package dev.assay.grader.pack;

import com.google.gson.Gson;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.io.InvalidJson;
import dev.assay.grader.io.JavaLexer;
import dev.assay.grader.io.JsonSyntax;
import dev.assay.grader.io.JsonValue;
import dev.assay.grader.io.Sha256;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabPack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the files of a lab's solutions, apart from comments, spacing and imports, without containing their code.
 *
 * @param digests of the files that count, sorted
 * @param isShort whether the lab has only short files, which independent work can match
 * @param skipped a message for each solution that could not be read
 */
public record SolutionDigests(List<String> digests, boolean isShort, List<String> skipped) {
    /** The file beside a built lab's jars. It is in neither the lab's digest nor students' projects. */
    public static final String FILE = "solution-digests.json";

    /** The digests of a lab's solutions, or else those stored with the built lab; empty if it has neither. */
    public static Optional<SolutionDigests> find(Installation program, String labId) throws IOException {
        Optional<Path> project = program.sources(labId)
                .filter(root -> Files.isDirectory(root.resolve("solutions").resolve(labId)));
        if (project.isPresent()) {
            return Optional.of(SolutionFiles.digests(project.get(), labId));
        }
        Path file = program.packOf(labId)
                .map(LabPack::built)
                .orElse(program.labs())
                .resolve(labId)
                .resolve(FILE);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonValue.read(
                    new String(Files.readAllBytes(file), StandardCharsets.UTF_8),
                    JsonSyntax.LENIENT,
                    json -> new SolutionDigests(
                            json.get("digests").list(JsonValue::string),
                            json.get("isShort").bool(),
                            json.get("skipped").list(JsonValue::string))));
        } catch (InvalidJson e) {
            return Optional.of(unreadable("%s is damaged (%s); install the lab again".formatted(file, e.getMessage())));
        }
    }

    static SolutionDigests unreadable(String why) {
        return new SolutionDigests(List.of(), false, List.of(why));
    }

    /** The contents of {@link #FILE}. */
    public byte[] json() {
        return new Gson().toJson(this).getBytes(StandardCharsets.UTF_8);
    }

    /** The paths of a submission's files that match. Short files match only if the submission has all of them. */
    public List<String> matches(SubmittedSources submission) {
        List<String> paths = submission.files().stream()
                .filter(file -> digests.contains(digest(file.text())))
                .map(SourceFile::path)
                .toList();
        return isShort && paths.size() < digests.size() ? List.of() : paths;
    }

    static String digest(String source) {
        // An IDE may rearrange imports by itself.
        String code = String.join(" ", tokens(source)).replaceAll("\\bimport [\\w .*]+; ", "");
        return Sha256.hex(code.getBytes(StandardCharsets.UTF_8));
    }

    /** The code without comments and spacing, which includes the indentation of text blocks. */
    static List<String> tokens(String source) {
        return JavaLexer.tokens(source)
                .filter(JavaLexer.Token::isCode)
                .map(JavaLexer.Token::decoded)
                .map(text -> text.startsWith("\"\"\"") ? text.replaceAll("\\s+", " ") : text)
                .toList();
    }
}
