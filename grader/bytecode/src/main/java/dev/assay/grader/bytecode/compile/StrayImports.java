package dev.assay.grader.bytecode.compile;

import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Imports of test libraries, of Lombok or of the course's other modules that an IDE has left in main code, and delombok's marks. They compile there, but not in a lab. */
final class StrayImports {
    private static final Pattern IMPORT = Pattern.compile("import\\s+(?:static\\s+)?([\\w.*]+)\\s*;");

    private static final Pattern DOMAIN = Pattern.compile("^\\w+\\.\\w+\\.");

    private StrayImports() {}

    /** The sources without such imports on the lines that have an error. They compile only if it was unused. */
    static List<SourceFile> hide(List<SourceFile> files, List<Diagnostic> diagnostics, List<String> testedClasses) {
        // An import keeps only those files of the course's other modules that the solution or the tests use.
        List<String> ofCourse = testedClasses.stream()
                .flatMap(name -> DOMAIN.matcher(name).results())
                .map(domain -> "package " + domain.group())
                .toList();
        return files.stream().map(file -> hide(file, diagnostics, ofCourse)).toList();
    }

    private static SourceFile hide(SourceFile file, List<Diagnostic> diagnostics, List<String> ofCourse) {
        List<String> lines = new ArrayList<>(file.text().lines().toList());
        for (Diagnostic one : diagnostics) {
            if (one.file().equals(file.path()) && one.line() > 0 && one.line() <= lines.size()) {
                String line = lines.get(one.line() - 1);
                if (line.strip().equals("@lombok.Generated")) {
                    lines.set(one.line() - 1, "");
                } else if (line.strip().startsWith("import")) {
                    lines.set(
                            one.line() - 1,
                            IMPORT.matcher(line)
                                    .replaceAll(found -> isStray(found.group(1))
                                                    || ofCourse.stream().anyMatch(one.message()::startsWith)
                                            ? ""
                                            : Matcher.quoteReplacement(found.group())));
                }
            }
        }
        return lines.equals(file.text().lines().toList()) ? file : SourceFile.of(file.path(), String.join("\n", lines));
    }

    private static boolean isStray(String imported) {
        return SpareSources.TEST_LIBRARY.matcher(imported).matches() || imported.startsWith("lombok.");
    }
}
