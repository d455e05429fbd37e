package dev.assay.grader.server;

import dev.assay.grader.course.serving.UploadDesk;
import dev.assay.grader.course.serving.UploadDesk.Answer;
import dev.assay.grader.course.serving.UploadState;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.server.Rejection.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What the pages and the API share about uploads: their archives, the desk's answers, and waiting for a result. */
final class Uploads {
    /** Shorter than the time after which proxies usually give up. */
    static final int MAX_WAIT_SECONDS = 50;

    private static final Pattern JAVA_FILE = Pattern.compile("[^\\p{Cntrl}:]{1,200}\\.java");

    private Uploads() {}

    /** The archive for a form's files: a single zip as it is, or else a new one with the Java files. */
    static byte[] archive(List<Form.File> files) {
        if (files.isEmpty()) {
            throw Rejection.malformed("Choose a zip file or your Java files first.");
        }
        if (files.stream().mapToLong(file -> file.bytes().length).sum() > UploadDesk.MAX_BYTES) {
            throw Visit.tooLarge(UploadDesk.MAX_BYTES);
        }
        if (files.size() == 1
                && files.getFirst().name().toLowerCase(Locale.ROOT).endsWith(".zip")) {
            return files.getFirst().bytes();
        }
        Bundle archive = new Bundle();
        for (Form.File file : files) {
            String name = file.name()
                    .substring(
                            Math.max(file.name().lastIndexOf('/'), file.name().lastIndexOf('\\')) + 1);
            if (!JAVA_FILE.matcher(name).matches()) {
                throw Rejection.malformed("Choose either one zip file, or only .java files. Nothing was stored.");
            }
            if (archive.items().containsKey(name)) {
                throw Rejection.malformed(
                        "Two files are called %s. Upload your project as a zip file.".formatted(name));
            }
            archive.add(name, file.bytes());
        }
        return archive.zipped();
    }

    /** @throws Rejection unless the upload is stored */
    static Answer.Stored stored(Visit visit, Answer answer) {
        return switch (answer) {
            case Answer.Stored stored -> stored;
            case Answer.NeedsConfirmation(String cost) -> throw new Rejection(Kind.LATE, cost);
            case Answer.Refused(UploadDesk.Reason reason, String message) -> {
                if (reason == UploadDesk.Reason.TOO_MANY) {
                    visit.setHeader("Retry-After", "3600");
                }
                throw new Rejection(kind(reason), message);
            }
        };
    }

    private static Kind kind(UploadDesk.Reason reason) {
        return switch (reason) {
            case NOT_FOUND -> Kind.NOT_FOUND;
            case CLOSED -> Kind.CLOSED;
            case TOO_MANY -> Kind.TOO_MANY;
            case MALFORMED -> Kind.MALFORMED;
        };
    }

    /** The upload of the path's {@code id}. With {@code ?wait=SECONDS}, this waits that long for its result. */
    static UploadState awaited(Visit visit) {
        String seconds = visit.query("wait").orElse("0");
        if (!seconds.matches("[0-9]{1,9}")) {
            throw Rejection.malformed("The parameter wait must be a whole number of seconds.");
        }
        Duration most = Duration.ofSeconds(Math.min(Integer.parseInt(seconds), MAX_WAIT_SECONDS));
        return visit.course().students().await(visit.member(), id(visit), most).orElseThrow(Rejection::notFound);
    }

    /** The path's {@code id}, if it could be an upload's. PostgreSQL fails on some characters. */
    static String id(Visit visit) {
        String id = visit.path("id");
        if (!id.matches("[\\w-]{1,64}")) {
            throw Rejection.notFound();
        }
        return id;
    }
}
