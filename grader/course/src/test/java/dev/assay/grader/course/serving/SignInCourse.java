package dev.assay.grader.course.serving;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A course with a class list and staff, and without grades. */
final class SignInCourse implements AutoCloseable {
    static final String ADA = "ada,Ada Quill,ada@example.org,Mon and Lab 2";
    static final String BEN = "ben,Ben Reed,ben@example.org,Tue";
    static final String STAFF = """
            {"id": "prof", "email": "prof@example.org", "role": "instructor"},
            {"id": "tutor", "role": "marker", "labs": ["kv"], "sections": ["lab 2"]}""";

    final Gradebook book;
    final SignIns signIns;
    Instant now = Instant.parse("2026-10-01T10:00:00Z");

    private final Path folder;
    private final FakeCourse course;

    SignInCourse(Path folder, String place) throws Exception {
        this.folder = folder;
        course = FakeCourse.in(folder, place);
        book = course.book;
        signIns = new SignIns(book.store(), () -> now);
        record(STAFF, ADA, BEN);
    }

    /** Records a new course file and class list. */
    void record(String staff, String... students) throws Exception {
        Files.writeString(folder.resolve("list.csv"), "id,name,email,section\n" + String.join("\n", students) + "\n");
        Path file = Files.writeString(folder.resolve(CourseFile.NAME), """
                {"schema": "assay/course/v1", "classList": "list.csv", "labs": {"kv": {}, "chat": {}},
                 "server": {"staff": [%s]}}""".formatted(staff));
        new CourseFolder(CourseJson.read(file), book, _ -> {}).recordStatements(() -> {});
    }

    Members members() {
        return new Members(book.ledger());
    }

    Member member(String id) {
        return members().named(id);
    }

    Decisions decisions() {
        return new Decisions(book, List.of("kv", "chat"), "prof");
    }

    Invitations invitations() {
        return new Invitations(book.store(), members(), URI.create("https://labs.example.org"), () -> now);
    }

    /** Stores a link as an invitation does, and returns its secret. */
    String link(String id) {
        SignIns.Issued link = signIns.issueLink(member(id));
        book.store().credentials().add(link.credential());
        return link.secret();
    }

    /** The id of the member whom a link signs in; "nobody" if it does not work. */
    String signIn(String link) {
        return signIns.redeem(SignIns.secretOf(link), members())
                .flatMap(signIns::keyOfSession)
                .flatMap(members()::withKey)
                .map(Member::id)
                .orElse("nobody");
    }

    @Override
    public void close() {
        course.close();
    }
}
