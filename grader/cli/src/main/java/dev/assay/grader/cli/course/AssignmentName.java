package dev.assay.grader.cli.course;

import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;

/** The converter of an argument that names an assignment. {@link StoreOption} checks each when it opens the store. */
final class AssignmentName implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        return text;
    }

    /** The names that a command was given. */
    static Stream<String> in(CommandSpec command) {
        return command.args().stream()
                .filter(argument -> Stream.of(argument.converters()).anyMatch(AssignmentName.class::isInstance))
                .flatMap(argument -> Stream.ofNullable(argument.<String>getValue()))
                .filter(name -> !name.isEmpty());
    }
}
