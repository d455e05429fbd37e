package dev.assay.grader.questions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Work that begins at once, in a thread of its own, and whose result is needed later. */
final class Background<T> {
    private final CompletableFuture<T> work;

    Background(Supplier<T> work) {
        this.work = CompletableFuture.supplyAsync(work, task -> Thread.ofPlatform().daemon().start(task));
    }

    /** Work that begins when this has ended, and fails if this does. */
    <R> Background<R> then(Supplier<R> next) {
        return new Background<>(() -> {
            result();
            return next.get();
        });
    }

    /** Waits for it, and throws what the work has thrown. */
    T result() {
        try {
            return work.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
