package dev.assay.grader.server;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import dev.assay.grader.input.io.Resources;
import java.io.StringReader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The pages' Mustache templates. Values are escaped, and {@code {{>name}}} includes another template. */
final class Templates {
    private final Mustache.Compiler compiler = Mustache.compiler()
            .escapeHTML(true)
            .emptyStringIsFalse(true)
            .withLoader(name -> new StringReader(source(name)));
    private final Map<String, Template> compiled = new ConcurrentHashMap<>();

    /** @param name the template's file name without {@code .mustache} */
    String fill(String name, Map<String, ?> values) {
        return compiled.computeIfAbsent(name, _ -> compiler.compile(source(name)))
                .execute(values);
    }

    private static String source(String name) {
        return Resources.text(Templates.class, name + ".mustache");
    }
}
