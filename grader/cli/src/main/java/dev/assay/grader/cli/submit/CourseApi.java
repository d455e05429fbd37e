package dev.assay.grader.cli.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.input.io.InvalidJson;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;

/** Calls a course's server. It repeats a call that fails for a passing reason, and never follows a redirect. */
final class CourseApi implements AutoCloseable {
    static final int WAIT_SECONDS = 30;

    /** The pauses double from one second, so an upload gives up after 7 s, and a wait survives a restart of 63 s. */
    private static final int UPLOAD_RETRIES = 3;

    private static final int WAIT_RETRIES = 6;
    private static final int MAX_RETRY_AFTER_SECONDS = 60;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(2L * WAIT_SECONDS);
    private static final int MAX_ANSWER_BYTES = 32 << 20;

    private final ServerAddress server;
    private final Consumer<Duration> pause;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();

    CourseApi(ServerAddress server, Consumer<Duration> pause) {
        this.server = server;
        this.pause = pause;
    }

    /** Uploads a zip. All retries have one idempotency key, so a lost receipt does not cause a second attempt. */
    Answer upload(String token, String assignment, byte[] zip, boolean confirmsLate) {
        String name = URLEncoder.encode(assignment, UTF_8).replace("+", "%20");
        HttpRequest request = request(token, "/labs/%s/uploads%s".formatted(name, confirmsLate ? "?late=true" : ""))
                .header("Content-Type", "application/zip")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(BodyPublishers.ofByteArray(zip))
                .build();
        return call(request, UPLOAD_TIMEOUT, UPLOAD_RETRIES);
    }

    /** The state of an upload, as soon as it has a result, or after {@link #WAIT_SECONDS}. */
    Answer await(String token, String id) {
        String path = "/uploads/%s?wait=%d".formatted(id, WAIT_SECONDS);
        return call(request(token, path).build(), WAIT_TIMEOUT, WAIT_RETRIES);
    }

    private HttpRequest.Builder request(String token, String path) {
        return HttpRequest.newBuilder(server.at("/api/v1" + path)).header("Authorization", "Bearer " + token);
    }

    /**
     * One request's outcome.
     *
     * @param retryAfter the least pause before another request; empty if that would not help
     */
    private record Reply(Answer answer, Optional<Duration> retryAfter) {
        static Reply last(Answer answer) {
            return new Reply(answer, Optional.empty());
        }

        static Reply passing(String reason, boolean mayHaveArrived) {
            return new Reply(new Answer.Unanswered(reason, mayHaveArrived), Optional.of(Duration.ZERO));
        }
    }

    private Answer call(HttpRequest request, Duration timeout, int maxRetries) {
        boolean mayHaveArrived = false;
        for (int retries = 0; ; retries++) {
            Reply reply = send(request, timeout);
            mayHaveArrived |= reply.answer() instanceof Answer.Unanswered none && none.mayHaveArrived();
            if (reply.retryAfter().isEmpty() || retries == maxRetries) {
                // A later failure says nothing about an earlier request whose answer was lost.
                return switch (reply.answer()) {
                    case Answer.Unanswered none -> new Answer.Unanswered(none.reason(), mayHaveArrived);
                    case Answer.Refused refused ->
                        mayHaveArrived ? new Answer.Unanswered(refused.message(), true) : refused;
                    case Answer.Upload upload -> upload;
                };
            }
            pause.accept(Duration.ofSeconds(
                    Math.max(1L << retries, reply.retryAfter().get().toSeconds())));
        }
    }

    private Reply send(HttpRequest request, Duration timeout) {
        try {
            return reply(client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_ANSWER_BYTES))
                    .orTimeout(timeout.toSeconds(), TimeUnit.SECONDS)
                    .join());
        } catch (CompletionException e) {
            return switch (e.getCause()) {
                case ConnectException _, HttpConnectTimeoutException _ ->
                    Reply.passing("cannot connect to %s. Check the address and your network.".formatted(server), false);
                case SSLHandshakeException untrusted ->
                    Reply.last(new Answer.Unanswered(
                            "cannot make a secure connection to %s (%s). Tell your course's staff."
                                    .formatted(server, untrusted.getMessage()),
                            false));
                case Throwable other ->
                    Reply.passing("the connection to %s failed (%s).".formatted(server, other), true);
            };
        }
    }

    private Reply reply(HttpResponse<String> response) {
        int status = response.statusCode();
        if (status / 100 == 2) {
            try {
                return Reply.last(Answer.Upload.of(response.body()));
            } catch (InvalidJson _) {
                String reason = "%s does not answer like an Assay server. Check the address.".formatted(server);
                return Reply.last(new Answer.Unanswered(reason, true));
            }
        }
        if (status / 100 == 3) {
            String reason = server + " redirects to another address, and your token is never sent there."
                    + " Ask your course for the server's address.";
            return Reply.last(new Answer.Refused(status, reason));
        }
        String message = Answer.errorMessage(response.body())
                .orElse("%s answered with HTTP status %d.".formatted(server, status));
        if (status / 100 == 5) {
            return Reply.passing(message, true);
        }
        Optional<Duration> retryAfter = response.headers()
                .firstValue("Retry-After")
                .filter(text -> status == 429 && text.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .filter(seconds -> seconds <= MAX_RETRY_AFTER_SECONDS)
                .map(Duration::ofSeconds);
        return new Reply(new Answer.Refused(status, message), retryAfter);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
