package dev.assay.grader.cli.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback that gives prepared answers in order, and records the requests. */
final class StubServer implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Call(String target, Headers headers, byte[] body) {}

    private record Reply(int status, String body, List<String> header) {}

    final List<Call> calls = new CopyOnWriteArrayList<>();

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    StubServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds an answer. {@code @sha@} in its body becomes the hash of the request's body. */
    StubServer then(int status, String body, String... header) {
        replies.add(new Reply(status, body, List.of(header)));
        return this;
    }

    /** Reads a request, and closes the connection without an answer. */
    StubServer thenHangUp() {
        return then(0, "");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] sent = exchange.getRequestBody().readAllBytes();
            calls.add(new Call(exchange.getRequestURI().toString(), exchange.getRequestHeaders(), sent));
            Reply reply = replies.poll();
            if (reply == null || reply.status() == 0) {
                return;
            }
            if (!reply.header().isEmpty()) {
                exchange.getResponseHeaders()
                        .set(reply.header().get(0), reply.header().get(1));
            }
            byte[] body = reply.body().replace("@sha@", Sha256.hex(sent)).getBytes(UTF_8);
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
