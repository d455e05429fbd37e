package dev.assay.grader.publish.site;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** Shows a Mermaid flowchart as a table of its arrows, for pages that cannot run the script that would draw it. */
final class FlowchartTable {
    /** A box, with or without its text in brackets, after the arrow that leads to it or at the start of a line. */
    private static final Pattern STEP = Pattern.compile("(?:^|(?<arrow>-->|-\\.->)(?:\\|(?<label>[^|]*)\\|)?)"
            + "\\s*(?<id>\\w+)(?:[\\[(]+(?<text>[^\\])]+)[\\])]+)?\\s*");

    private record Arrow(String from, String to, String label) {}

    private FlowchartTable() {}

    /** Replaces a block of code by the table. A chart with anything but boxes and arrows stays as it is. */
    static void replace(Element code) {
        Map<String, String> names = new HashMap<>();
        List<Arrow> arrows = new ArrayList<>();
        for (String line : code.wholeText().strip().lines().skip(1).toList()) {
            if (!STEP.matcher(line).replaceAll("").isBlank()) {
                return;
            }
            String from = "";
            for (Matcher step = STEP.matcher(line); step.find(); from = step.group("id")) {
                if (step.group("text") != null) {
                    names.put(step.group("id"), step.group("text"));
                }
                if (step.group("arrow") != null) {
                    arrows.add(new Arrow(from, step.group("id"), Objects.requireNonNullElse(step.group("label"), "")));
                }
            }
        }
        Element table = new Element("table");
        addRow(table.appendElement("thead"), "th", List.of("From", "To", "Step"));
        Element rows = table.appendElement("tbody");
        for (Arrow arrow : arrows) {
            String from = names.getOrDefault(arrow.from(), arrow.from());
            addRow(rows, "td", List.of(from, names.getOrDefault(arrow.to(), arrow.to()), arrow.label()));
        }
        code.parent().replaceWith(new Element("div").addClass("wide").appendChild(table));
    }

    private static void addRow(Element section, String tag, List<String> cells) {
        Element row = section.appendElement("tr");
        cells.forEach(cell -> row.appendElement(tag).text(cell));
    }
}
