package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.read.table.TimeText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.http.MultiPartConfig;
import org.eclipse.jetty.http.MultiPartFormData;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Attributes;
import org.eclipse.jetty.util.UrlEncoded;

/** A posted form. It is parsed in memory from a body of limited size, so no client's file reaches the disk. */
record Form(Map<String, String> fields, List<File> files) {
    private static final int MAX_PARTS = 1000;

    /** A chosen file. The name is the client's text, and must never become a path on the server. */
    @SuppressWarnings("ArrayRecordComponent") // Files are never compared.
    record File(String name, byte[] bytes) {}

    /** @throws Rejection if the body is not what its content type says */
    static Form parse(String contentType, byte[] body) {
        try {
            if (MimeTypes.getBaseType(contentType) == MimeTypes.Type.MULTIPART_FORM_DATA) {
                return multipart(contentType, body);
            }
            Map<String, String> fields = new HashMap<>();
            UrlEncoded.decodeTo(new String(body, UTF_8), fields::putIfAbsent, UTF_8, MAX_PARTS);
            return new Form(fields, List.of());
        } catch (IOException
                | CompletionException
                | IllegalArgumentException
                | IllegalStateException
                | HttpException.RuntimeException _) {
            throw Rejection.malformed("The form is incomplete or has too many files, so nothing was stored.");
        }
    }

    private static Form multipart(String contentType, byte[] body) throws IOException {
        MultiPartConfig limits = new MultiPartConfig.Builder()
                .maxParts(MAX_PARTS)
                .maxSize(body.length)
                .maxPartSize(body.length)
                .maxMemoryPartSize(body.length)
                .build();
        Map<String, String> fields = new HashMap<>();
        List<File> files = new ArrayList<>();
        Content.Source source = Content.Source.from(ByteBuffer.wrap(body));
        try (var parts = MultiPartFormData.getParts(source, new Attributes.Mapped(), contentType, limits)) {
            for (MultiPart.Part part : parts) {
                if (part.getFileName() == null) {
                    fields.putIfAbsent(part.getName(), part.getContentAsString(UTF_8));
                } else if (!part.getFileName().isEmpty()) {
                    byte[] bytes = Content.Source.asInputStream(part.getContentSource())
                            .readAllBytes();
                    files.add(new File(part.getFileName(), bytes));
                }
            }
        }
        return new Form(fields, files);
    }

    /** Empty if the field is missing or blank. */
    Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name)).filter(value -> !value.isBlank());
    }

    /** Empty text if the field is missing. PostgreSQL cannot store the character NUL, so that becomes a space. */
    String text(String name) {
        return fields.getOrDefault(name, "").replace('\0', ' ');
    }

    /** @throws Rejection unless the field has a whole number that is not negative */
    int number(String name) {
        if (!text(name).matches("[0-9]{1,9}")) {
            throw Rejection.malformed("The form's field %s must be a whole number.".formatted(name));
        }
        return Integer.parseInt(text(name));
    }

    /** @throws Rejection unless the field has a date and time */
    Instant time(String name, ZoneId zone) {
        try {
            return TimeText.read(text(name), Optional.of(zone)).toInstant();
        } catch (TimeText.Unclear e) {
            throw Rejection.malformed("\"%s\" is not a date and time: %s".formatted(text(name), e.getMessage()));
        }
    }
}
