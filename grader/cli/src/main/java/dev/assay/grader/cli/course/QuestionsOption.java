package dev.assay.grader.cli.course;

import dev.assay.grader.questions.format.QuestionFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** How many questions are wanted, and as what: the same for one submission and for a class. */
final class QuestionsOption {
    private static final int MOST = 40;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "8",
            description = "Number of questions, from 1 to 40 (default: ${DEFAULT-VALUE}). A short program may yield"
                    + " fewer questions.")
    private int count;

    @Option(
            names = "--formats",
            paramLabel = "FORMAT",
            split = ",",
            defaultValue = "html",
            converter = ByWord.class,
            description = "The output formats, separated by commas (default: ${DEFAULT-VALUE}). Choose from `html`,"
                    + " `markdown`, `moodle` (XML), `gift` and `canvas` (QTI). The last three include the answers.")
    private List<QuestionFormat> formats;

    /** Finds a format by its word. */
    private static final class ByWord implements ITypeConverter<QuestionFormat> {
        @Override
        public QuestionFormat convert(String word) {
            String plain = word.strip().toUpperCase(Locale.ROOT);
            return Arrays.stream(QuestionFormat.values())
                    .filter(format -> format.name().equals(plain))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("unknown format \"%s\"; the formats are: %s"
                            .formatted(
                            word, Arrays.stream(QuestionFormat.values())
                                    .map(format -> format.name().toLowerCase(Locale.ROOT))
                                    .collect(Collectors.joining(", ")))));
        }
    }

    /**
     * How many questions are wanted.
     *
     * @throws ParameterException if that is too many, or none
     */
    int count() {
        if (count < 1 || count > MOST) {
            throw new ParameterException(
                    spec.commandLine(), "--count is %d; it must be from 1 to %d".formatted(count, MOST));
        }
        return count;
    }

    /** What is written, each once. */
    List<QuestionFormat> formats() {
        return formats.stream().distinct().toList();
    }
}
