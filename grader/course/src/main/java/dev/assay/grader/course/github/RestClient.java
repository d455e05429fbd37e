package dev.assay.grader.course.github;

import com.google.gson.Gson;
import dev.assay.grader.io.InvalidJson;
import dev.assay.grader.io.JsonSyntax;
import dev.assay.grader.io.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends requests through {@code gh api}, with paging, retries and GitHub's rate limits. Thread-safe. */
final class RestClient {
    private static final int MAX_TRIES = 3;
    private static final long RETRY_MILLIS = 300;
    private static final long MAX_WAIT_SECONDS = 60;
    private static final int MAX_WAITS = 8;
    private static final Pattern STATUS = Pattern.compile("HTTP/\\S+ (\\d{3})");
    private static final Pattern NEXT_QUERY = Pattern.compile("<[^>?]*\\?([^>]*)>;\\s*rel=\"next\"");

    private final Subprocess programs;
    private final AtomicInteger waits = new AtomicInteger();
    private volatile boolean isRateLimited;

    RestClient(Subprocess programs) {
        this.programs = programs;
    }

    /**
     * @param status 0 if there was no complete response
     * @param headers by their names in lower case
     * @param error what gh said about a failure
     */
    private record Response(int status, Map<String, String> headers, String body, String error) {
        /** Empty unless GitHub refused the request because of a rate limit. */
        Optional<Long> secondsToWait() {
            if (status != 403 && status != 429) {
                return Optional.empty();
            }
            boolean isUsedUp = number("x-ratelimit-remaining").equals(Optional.of(0L));
            // GitHub documents no other sign of a secondary limit than its message.
            boolean isSecondary = status == 429 || body.contains("rate limit");
            return number("retry-after")
                    .or(() -> number("x-ratelimit-reset")
                            .filter(_ -> isUsedUp)
                            .map(reset -> reset - Instant.now().getEpochSecond()))
                    .or(() -> Optional.of(MAX_WAIT_SECONDS).filter(_ -> isSecondary));
        }

        private Optional<Long> number(String header) {
            return Optional.ofNullable(headers.get(header))
                    .filter(text -> text.matches("\\d{1,18}"))
                    .map(Long::valueOf);
        }

        <T> T read(Function<JsonValue, T> reader) throws GitHubException {
            try {
                return JsonValue.read(body, JsonSyntax.STRICT, reader);
            } catch (InvalidJson e) {
                throw new GitHubException("unexpected response: " + e.getMessage(), e);
            }
        }
    }

    <T> T get(String path, Function<JsonValue, T> reader) throws GitHubException {
        return send(path, Optional.empty()).read(reader);
    }

    /** Adds the items of all pages to a list. If a page fails, the list has the items of the pages before it. */
    <T> List<T> list(String path, String query, Function<JsonValue, T> reader, List<T> into) throws GitHubException {
        for (String page = "per_page=100" + query; ; ) {
            Response response = send(path + "?" + page, Optional.empty());
            into.addAll(response.read(all -> all.list(reader)));
            Matcher next = NEXT_QUERY.matcher(response.headers().getOrDefault("link", ""));
            if (!next.find()) {
                return into;
            }
            page = next.group(1);
        }
    }

    /** Is not retried after a server error, because it may have had its effect. */
    void post(String path, Map<String, String> fields) throws GitHubException {
        send(path, Optional.of(new Gson().toJson(fields)));
    }

    private Response send(String path, Optional<String> body) throws GitHubException {
        List<String> command = new ArrayList<>(List.of("gh", "api", "--include", path));
        body.ifPresent(_ -> command.addAll(List.of("--method", "POST", "--input", "-")));
        for (int tries = 1; !isRateLimited; tries++) {
            Response response = parse(programs.run(command, body.orElse("")));
            Optional<Long> seconds = response.secondsToWait();
            boolean isTransient = response.status() == 0 || response.status() >= 500;
            if (response.status() / 100 == 2) {
                return response;
            } else if (seconds.isPresent()
                    && seconds.get() <= MAX_WAIT_SECONDS
                    && waits.incrementAndGet() <= MAX_WAITS) {
                Subprocess.pause(seconds.get() * 1000 + RETRY_MILLIS);
            } else if (seconds.isPresent()) {
                isRateLimited = true;
            } else if (isTransient && body.isEmpty() && tries < MAX_TRIES) {
                Subprocess.pause(tries * RETRY_MILLIS);
            } else {
                throw new GitHubException(response.error());
            }
        }
        throw new GitHubException("GitHub's rate limit is reached");
    }

    private static Response parse(Subprocess.Output output) {
        String[] parts = output.out().split("\r?\n\r?\n", 2);
        Matcher line = STATUS.matcher(parts[0]);
        int status = line.lookingAt() && parts.length == 2 ? Integer.parseInt(line.group(1)) : 0;
        if (status == 0 || (status / 100 == 2 && output.exitCode() != 0)) {
            return new Response(0, Map.of(), "", output.firstErrorLine());
        }
        Map<String, String> headers = new HashMap<>();
        parts[0].lines()
                .map(header -> header.split(":", 2))
                .filter(header -> header.length == 2)
                .forEach(header -> headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip()));
        return new Response(status, headers, parts[1], output.firstErrorLine());
    }
}
