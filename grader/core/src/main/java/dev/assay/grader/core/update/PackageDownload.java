package dev.assay.grader.core.update;

import dev.assay.grader.input.io.Loopback;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Downloads a package. A package replaces the launcher, so it never crosses a network unencrypted. The messages leave
 * out the URL, because it may contain a token.
 */
final class PackageDownload {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MINUTES = 15;
    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final String REMEDY = "Check the URL, or download the zip file in your browser and name that file";

    private PackageDownload() {}

    /** Writes the response to {@code zip}, which must exist. */
    static void save(String url, Path zip) throws UpdateRefused {
        // The client would follow a redirect before we can check its target.
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        try {
            URI first = URI.create(url.replace(" ", "%20"));
            URI uri = first;
            for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
                HttpRequest request = HttpRequest.newBuilder(uri).build();
                if (!isAllowed(first, uri)) {
                    throw new UpdateRefused(("the URL %s http://, so someone on the network could replace the program"
                                    + " in the package. Use an https:// URL, or ask your course for one")
                            .formatted(redirects == 0 ? "starts with" : "redirects to"));
                }
                HttpResponse<Path> response = send(client, request, zip);
                int status = response.statusCode();
                if (status == 200) {
                    return;
                }
                Optional<String> location = response.headers().firstValue("Location");
                if (!REDIRECTS.contains(status) || location.isEmpty()) {
                    throw new UpdateRefused("the server answered with HTTP status %d. %s".formatted(status, REMEDY));
                }
                uri = uri.resolve(location.get());
            }
            throw new UpdateRefused("the server redirected more than %d times. %s".formatted(MAX_REDIRECTS, REMEDY));
        } catch (IllegalArgumentException e) {
            throw new UpdateRefused("the URL is malformed. " + REMEDY, e);
        } catch (CompletionException e) {
            throw new UpdateRefused("the download failed (%s). %s".formatted(e.getCause(), REMEDY), e);
        } finally {
            client.shutdownNow();
        }
    }

    /** Plain HTTP is allowed only to this machine, and only if the download did not start with HTTPS. */
    static boolean isAllowed(URI first, URI next) {
        return isHttps(next) || (!isHttps(first) && Loopback.isHostOf(next));
    }

    private static boolean isHttps(URI uri) {
        return uri.getScheme().equalsIgnoreCase("https");
    }

    private static HttpResponse<Path> send(HttpClient client, HttpRequest request, Path zip) {
        HttpResponse.BodyHandler<Path> file =
                BodyHandlers.ofFile(zip, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        return client.sendAsync(request, BodyHandlers.limiting(file, StudentProject.MAX_BYTES))
                .orTimeout(MAX_MINUTES, TimeUnit.MINUTES)
                .join();
    }
}
