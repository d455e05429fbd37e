package dev.assay.grader.cli;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;

/** Looks for what keeps people from reading a page, with axe-core. */
final class Axe {
    private static final String RUN = "axe.run().then(found => JSON.stringify(found.violations.map(violation => "
            + "[violation.id, violation.help, ...violation.nodes.slice(0, 3).map(node => node.html)])))";

    private Axe() {}

    /** What is wrong with the page that a browser shows, as JSON; {@code []} if nothing is. */
    static String violations(Browser browser) throws IOException, InterruptedException {
        browser.call("Runtime.evaluate", Map.of("expression", script()));
        JsonObject answer = browser.call(
                "Runtime.evaluate", Map.of("expression", RUN, "awaitPromise", true, "returnByValue", true));
        return answer.getAsJsonObject("result").get("value").getAsString();
    }

    private static String script() throws IOException {
        Properties properties = new Properties();
        try (InputStream in = resource("/META-INF/maven/org.webjars.npm/axe-core/pom.properties")) {
            properties.load(in);
        }
        try (InputStream in = resource("/META-INF/resources/webjars/axe-core/%s/axe.min.js".formatted(
                properties.getProperty("version")))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static InputStream resource(String name) {
        return Axe.class.getResourceAsStream(name);
    }
}
