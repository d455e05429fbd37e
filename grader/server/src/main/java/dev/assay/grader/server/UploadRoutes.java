package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.serving.UploadState;
import dev.assay.grader.input.intake.SourceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An upload's page with its receipt and result, its report, and its files. */
final class UploadRoutes {
    private record FileLink(int number, String path) {}

    List<Route> routes() {
        return List.of(
                Route.get("/uploads/{id}", Role.MEMBERS, UploadRoutes::page),
                Route.get("/uploads/{id}/report", Role.MEMBERS, UploadRoutes::report),
                Route.get("/uploads/{id}/files/{n}", Role.MEMBERS, UploadRoutes::file));
    }

    private static void page(Visit visit) {
        UploadState upload = Uploads.awaited(visit);
        AssignmentText text = new AssignmentText(visit.view(), upload.labId());
        Map<String, Object> values = new HashMap<>(text.upload(upload));
        values.putAll(text.findings(upload));
        values.put("title", "Upload for " + text.title());
        values.put("labTitle", text.title());
        values.put("labLink", text.link());
        values.put("script", "uploads.js");
        values.put("isRetry", visit.query("retry").isPresent());
        values.put("sha256", upload.sha256());
        values.put("hasFiles", !upload.files().isEmpty());
        values.put(
                "files",
                IntStream.range(0, upload.files().size())
                        .mapToObj(number -> new FileLink(number, upload.files().get(number)))
                        .toList());
        visit.render("upload", values);
    }

    private static void report(Visit visit) {
        visit.report(visit.course()
                .students()
                .report(visit.member(), Uploads.id(visit))
                .orElseThrow(Rejection::notFound));
    }

    private static void file(Visit visit) {
        SourceFile file = visit.course()
                .students()
                .file(visit.member(), Uploads.id(visit), visit.number("n"))
                .orElseThrow(Rejection::notFound);
        visit.attachment(
                file.path().substring(file.path().lastIndexOf('/') + 1),
                file.text().getBytes(UTF_8));
    }
}
