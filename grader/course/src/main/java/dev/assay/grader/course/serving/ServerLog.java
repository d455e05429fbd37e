package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the server's recurring tasks, and tells staff when one fails or recovers, without repeating itself. */
final class ServerLog {
    private final Consumer<String> say;
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    interface Task {
        void run() throws IOException, UnusableDataException;
    }

    ServerLog(Consumer<String> say) {
        this.say = say;
    }

    /** Returns whether the task has succeeded. No failure ends the server, because the database or disk may recover. */
    boolean attempt(String name, Task task) {
        try {
            task.run();
        } catch (IOException | UnusableDataException | RuntimeException | OutOfMemoryError failure) {
            String message = describe(failure);
            if (!message.equals(failures.put(name, message))) {
                say.accept("%s has failed, and will be tried again: %s".formatted(name, message));
            }
            return false;
        }
        if (failures.remove(name) != null) {
            say.accept(name + " works again");
        }
        return true;
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case UserFacingException _, UnusableDataException _, Refusal _, InvalidLab _, DiskFailure _ ->
                String.valueOf(failure.getMessage());
            default ->
                failure
                        + Stream.of(failure.getStackTrace())
                                .limit(1)
                                .map(" at %s"::formatted)
                                .collect(Collectors.joining());
        };
    }

    void say(String message) {
        say.accept(message);
    }
}
