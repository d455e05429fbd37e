package dev.assay.grader.authoring.importer.assemble;

import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.PackEdits;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The handout of an imported lab. It follows the project's description until the instructor edits it in the pack. */
public record ImportedHandout(
        Path pack, String id, String title, Map<String, byte[]> hiddenFiles, PackEdits edits, Notes notes) {
    /** Has the digest of the handout that the last import generated. */
    private static final String RECORD = "imported-handout.sha256";

    private static final Pattern TITLE = Pattern.compile("# |.+\\n=+ *(\\n|$)");

    /**
     * Writes the handout, unless that would overwrite edits.
     *
     * @param placeholder the text for a project without a description
     * @return a line that says what was written; empty if nothing was
     */
    Optional<String> write(Optional<ProjectFiles.Instructions> description, String placeholder) throws IOException {
        String place = "handouts/%s.md".formatted(id);
        Path file = pack.resolve(place);
        if (Files.exists(file) && description.isEmpty()) {
            return Optional.empty();
        }
        String body = description.map(ProjectFiles.Instructions::text).orElse(placeholder);
        String titled = "# %s\n\n%s\n".formatted(title, body);
        boolean hasTitle = description
                        .filter(found -> !found.origin().startsWith(".docs/"))
                        .isPresent()
                && TITLE.matcher(body).lookingAt();
        String text = description.isEmpty()
                ? titled
                : new HandoutPictures(description.get().folder(), id, hiddenFiles, edits, notes)
                        .copiedFrom(hasTitle ? body + "\n" : titled);

        String generated = generatedDigest(pack, id);
        Optional<String> present = Files.exists(file) ? Optional.of(JUnitSources.text(file, place)) : Optional.empty();
        boolean isCurrent = present.equals(Optional.of(text));
        boolean isEdited = present.filter(old -> !digest(old).equals(generated) && !old.equals(titled))
                .isPresent();
        if (!isCurrent && !isEdited) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
            removeFigures(present.orElse(""), text);
        } else if (!isCurrent && !digest(text).equals(generated)) {
            notes.add("%s may have your edits, so it was not updated from %s. Edit it, or delete it and update again."
                    .formatted(place, description.orElseThrow().origin()));
        }
        Files.writeString(record(pack, id), digest(text) + "\n");
        String origin = description
                .map(found -> "from " + found.origin() + "; review it")
                .orElse("for you to write");
        return isCurrent || isEdited
                ? Optional.empty()
                : Optional.of("%s: the handout for students, %s".formatted(place, origin));
    }

    /** The text that an import would replace, or "" if there is none. The result is empty if that handout has edits. */
    public static Optional<String> replaceable(Path pack, String id) throws IOException {
        String place = "handouts/%s.md".formatted(id);
        if (Files.notExists(pack.resolve(place))) {
            return Optional.of("");
        }
        String present = JUnitSources.text(pack.resolve(place), place);
        return digest(present).equals(generatedDigest(pack, id)) ? Optional.of(present) : Optional.empty();
    }

    private static String generatedDigest(Path pack, String id) throws IOException {
        return Files.exists(record(pack, id))
                ? Files.readString(record(pack, id)).strip()
                : "";
    }

    private static Path record(Path pack, String id) {
        return pack.resolve("labs").resolve(id).resolve(RECORD);
    }

    /** Students get the whole folder of figures, so it must not keep those of a replaced handout. */
    private void removeFigures(String replaced, String text) throws IOException {
        Matcher link = Pattern.compile("]\\((figures/%s(/(?!\\.\\./)[\\p{L}\\p{N}._-]+)+)(?=[\\s)])".formatted(id))
                .matcher(replaced);
        while (link.find()) {
            if (!text.contains(link.group(1))) {
                edits.deleteFigure(link.group(1));
            }
        }
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
