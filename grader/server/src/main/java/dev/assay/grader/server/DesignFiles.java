package dev.assay.grader.server;

import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.course.write.DesignAnswer;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.lab.TextFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A student's design answer and documents on the marking page. Its files are addressed by number, so no name becomes a path. */
final class DesignFiles {
    private static final int MAX_INLINE_BYTES = 256 * 1024;
    private static final Map<String, String> PICTURE_TYPES = Map.of(
            "png", "image/png",
            "jpg", "image/jpeg",
            "jpeg", "image/jpeg",
            "gif", "image/gif",
            "webp", "image/webp",
            "bmp", "image/bmp",
            "svg", "image/svg+xml");

    private final String link;
    private final Map<String, Documents> parts = new LinkedHashMap<>();

    private record File(String path, String link, boolean isPicture, String html, String plain) {}

    private record Part(String heading, boolean isOpen, List<File> designFiles, List<String> omitted) {}

    DesignFiles(WorkToMark work) {
        link = StaffPaths.marking(work.mark()) + "/design/";
        DesignAnswer punctual = work.design(false);
        Documents late = work.design(true).whole();
        parts.put("Design answer", punctual.newest());
        if (!punctual.displaced().files().isEmpty()) {
            parts.put("Files of an earlier design answer", punctual.displaced());
        }
        if (!late.hasSameFiles(punctual.newest())) {
            parts.put("Design answer that was submitted late", late);
        }
        parts.put("Documents in the upload", work.documents());
        parts.values().removeIf(one -> one.files().isEmpty() && one.omitted().isEmpty());
    }

    Map<String, Object> values() {
        List<Part> shown = new ArrayList<>();
        int number = 0;
        for (Map.Entry<String, Documents> part : parts.entrySet()) {
            Map<String, String> links = new LinkedHashMap<>();
            for (String path : part.getValue().files().keySet()) {
                links.put(path, link + number++);
            }
            List<String> omitted = part.getValue().omitted().entrySet().stream()
                    .map(one -> "Missing: %s, because %s.".formatted(one.getKey(), one.getValue()))
                    .toList();
            // A README alone is usually the one that came with the project.
            boolean isOpen = shown.isEmpty() && !links.keySet().stream().allMatch(path -> path.endsWith("README.md"));
            shown.add(new Part(part.getKey(), isOpen || !omitted.isEmpty(), files(part.getValue(), links), omitted));
        }
        return Map.of("designParts", shown);
    }

    /** Texts come first. A picture that one of them shows is not repeated. */
    private static List<File> files(Documents documents, Map<String, String> links) {
        StudentMarkdown markdown = new StudentMarkdown(links, path -> PICTURE_TYPES.containsKey(extension(path)));
        List<File> texts = new ArrayList<>();
        List<String> others = new ArrayList<>();
        documents.files().forEach((path, bytes) -> {
            if (List.of("md", "markdown", "txt").contains(extension(path)) && bytes.length <= MAX_INLINE_BYTES) {
                String text = TextFile.decode(bytes).text();
                String html = extension(path).equals("txt")
                        ? ""
                        : markdown.html(path, text).orElse("");
                texts.add(new File(path, links.get(path), false, html, html.isEmpty() ? text : ""));
            } else {
                others.add(path);
            }
        });
        others.stream()
                .filter(path -> !markdown.hasShown(path))
                .map(path -> new File(path, links.get(path), PICTURE_TYPES.containsKey(extension(path)), "", ""))
                .forEach(texts::add);
        return texts;
    }

    /** Answers with the file that the path numbers. Nothing in it can run, even in a picture that is opened alone. */
    void send(Visit visit) {
        Map.Entry<String, byte[]> file = parts.values().stream()
                .flatMap(part -> part.files().entrySet().stream())
                .skip(visit.number("n"))
                .findFirst()
                .orElseThrow(Rejection::notFound);
        String path = file.getKey();
        if (PICTURE_TYPES.containsKey(extension(path))) {
            visit.sandboxed(PICTURE_TYPES.get(extension(path)), file.getValue());
        } else {
            visit.attachment(path.substring(path.lastIndexOf('/') + 1), file.getValue());
        }
    }

    private static String extension(String path) {
        return path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
}
