package capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.labs.capacity.testbed.Case;
import dev.assay.labs.capacity.testbed.Input;
import dev.assay.labs.capacity.testbed.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables of workloads and prices are generated from the reference solution. */
class CapacityRowsTest {
    @Test
    void publicRowsAreCurrent() throws IOException {
        check("test", "testbed", "public final class PublicRows", "public ", Planners::publicRows);
    }

    @Test
    void gradedRowsAreCurrent() throws IOException {
        check("hidden", "hidden", "final class GradedRows", "", Planners::gradedRows);
    }

    @ParameterizedTest
    @MethodSource("capacity.Planners#all")
    void theJavadocPublishesEveryRange(Planners<?, ?> planners) throws IOException {
        Case<?, ?> system = planners.system();
        Class<?> workload = system.workload(
                        system.inputs().stream().map(Input::example).toList())
                .getClass();
        assertEquals(
                Stream.of(workload.getRecordComponents())
                        .map(component -> component.getName())
                        .toList(),
                system.inputs().stream().map(Input::name).toList());
        Path source =
                Path.of("src/main/java", workload.getEnclosingClass().getName().replace('.', '/') + ".java");
        String javadoc = Files.readString(source).replaceAll("\\s*\\*\\s*", " ").replaceAll("(?<=\\d),(?=\\d)", "");
        for (Input input : system.inputs()) {
            String said = javadoc.split("@param " + input.name() + " ", 2)[1].split("@param", 2)[0];
            String range = input.min() == input.max()
                    ? plain(input.min())
                    : "from " + plain(input.min()) + " to " + plain(input.max());
            String strict =
                    input.strict().isPresent() ? ", or " + plain(input.strict().getAsDouble()) + " in a strict" : "";
            assertTrue(said.contains(range + strict), input + " is published as: " + said);
        }
    }

    private static void check(
            String folder,
            String packageName,
            String declaration,
            String access,
            Function<Planners<?, ?>, List<Row>> rows)
            throws IOException {
        String name = declaration.substring(declaration.lastIndexOf(' ') + 1);
        StringBuilder source = new StringBuilder("package dev.assay.labs.capacity." + packageName + ";\n\n")
                .append(
                        "/** Generated workloads and prices. Each line has the inputs, the budget, the target and the strict target. */\n")
                .append(declaration + " {\n");
        for (Planners<?, ?> planners : Planners.all()) {
            source.append("    " + access + "static final String " + planners.name() + " = \"\"\"\n");
            rows.apply(planners).forEach(row -> source.append("            " + line(row) + "\n"));
            source.append("            \"\"\";\n\n");
        }
        source.append("    private " + name + "() {}\n}\n");
        Path file = Path.of("src", folder, "java/dev/assay/labs/capacity", packageName, name + ".java");
        if ("write".equals(System.getProperty("assay.prices"))) {
            Files.writeString(file, source);
        }
        assertEquals(source.toString(), Files.readString(file), "Run this test with -Dassay.prices=write.");
    }

    private static String line(Row row) {
        return Stream.concat(row.values().stream(), Stream.of(row.budget(), row.target(), row.strictTarget()))
                .map(CapacityRowsTest::plain)
                .collect(Collectors.joining(" "));
    }

    private static String plain(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
