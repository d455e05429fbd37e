package dev.assay.grader.importer;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Estimates from their string literals which resources some tests read. */
final class ResourceNames {
    /** The start of a literal, up to its end or its first placeholder. A shorter start would match by accident. */
    private static final Pattern LITERAL_START = Pattern.compile("\"/?+([\\w./-]{3,}+)[\"%{]");

    private final List<String> texts;
    private final List<String> starts;

    ResourceNames(List<JavaFile> sources) {
        texts = sources.stream().map(file -> file.source().text()).toList();
        starts = texts.stream()
                .flatMap(text -> LITERAL_START.matcher(text).results())
                .map(literal -> "/" + literal.group(1))
                .distinct()
                .toList();
    }

    /**
     * How closely the sources name a resource; 0 if not at all. Its whole name, with or without the extension, is the
     * closest match. Names are also computed, as in {@code "/cases/in" + i}, so the start of a path counts too, by how
     * far it reaches.
     */
    int match(String resource) {
        String name = resource.substring(resource.lastIndexOf('/') + 1);
        if (Stream.of(name, name.replaceFirst("\\.[^.]*$", "")).anyMatch(this::endsALiteral)) {
            return Integer.MAX_VALUE;
        }
        String path = "/" + resource;
        return starts.stream()
                .filter(path::contains)
                .mapToInt(start -> path.lastIndexOf(start) + start.length())
                .max()
                .orElse(0);
    }

    private boolean endsALiteral(String name) {
        return texts.stream().anyMatch(text -> text.contains('"' + name + '"') || text.contains('/' + name + '"'));
    }
}
