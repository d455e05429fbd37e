package dev.assay.grader.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Every command that this test or class runs with {@link Program} probes the sandbox and starts its own test processes,
 * as it does for users. Tests of attacks, isolation, hidden files, determinism and start-up need that. If the commands
 * run in a {@code BeforeAll} method, annotate the class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(FreshProcesses.Scope.class)
@interface FreshProcesses {
    /** Counts for the whole JVM, so that it also covers the threads which a test starts. */
    final class Scope implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
        private static final AtomicInteger OPEN = new AtomicInteger();

        static boolean isOpen() {
            return OPEN.get() > 0;
        }

        @Override
        public void beforeAll(ExtensionContext context) {
            OPEN.incrementAndGet();
        }

        @Override
        public void afterAll(ExtensionContext context) {
            OPEN.decrementAndGet();
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            OPEN.incrementAndGet();
        }

        @Override
        public void afterEach(ExtensionContext context) {
            OPEN.decrementAndGet();
        }
    }
}
