package dev.assay.exam;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Outside the grader, explains failures and skips the tests that have not checked all that they claim. {@link Part} and
 * a project's settings register it, so tests have no use for it.
 */
public final class PlainJUnitExtension
        implements BeforeEachCallback,
                AfterEachCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    @Override
    public void beforeEach(ExtensionContext context) {
        Submission.testContext().beginPlain(context.getRequiredTestMethod());
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        handleTestExecutionException(context, thrown);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw Submission.testContext()
                .plain()
                .map(test -> test.explained(thrown))
                .orElse(thrown);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Submission.testContext()
                .endPlain()
                .filter(_ -> context.getExecutionException().isEmpty())
                .ifPresent(PlainTest::skipIfUnchecked);
    }
}
