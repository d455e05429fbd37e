package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What an export needs to fill in a platform's file.
 *
 * @param labId the lab that the instructor has selected; empty for all labs
 * @param column the title that the instructor has given for that lab's column
 * @param released gives a lab's final grades, and reports those that are withheld
 * @param say takes what the instructor should know, a sentence each
 * @param usage creates the error for a mistake that is not in the file
 */
public record FillRequest(
        Ledger ledger,
        Term term,
        Optional<String> labId,
        Optional<String> column,
        Function<String, List<Mark>> released,
        ExportedCells cells,
        Consumer<String> say,
        Function<String, RuntimeException> usage) {}
