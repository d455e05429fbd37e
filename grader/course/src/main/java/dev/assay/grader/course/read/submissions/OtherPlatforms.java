package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.io.UnpackedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the downloads of platforms that Assay does not fully support, so that they are not misread. */
record OtherPlatforms(DownloadOptions options) implements Platform {
    /** For example {@code 123456-654321 - Name - Dec 7, 2024 915 PM - Main.java}. */
    private static final Pattern BRIGHTSPACE = Pattern.compile("\\d+-\\d+ - .+ - .*\\d{4}.*");

    /** For example {@code Last, First(login)}. */
    private static final Pattern SAKAI = Pattern.compile(".+, .+\\(([^()\\s]+)\\)");

    /** For example {@code Last_First_login_4711}. */
    private static final Pattern ILIAS = Pattern.compile(".+_.+_([^_]+)_\\d+");

    @Override
    public void read(DownloadFolder folder) throws IOException, UnusableDataException {
        for (Path entry : folder.rest()) {
            String name = UnpackedNames.of(entry);
            if (BRIGHTSPACE.matcher(name).matches()) {
                throw UnusableDataException.withoutSubject(
                        ("is a Brightspace download (%s), which Assay cannot read; put each student's files into a"
                                        + " folder, and list the folders in a submission list with the columns student, path and submitted_at")
                                .formatted(name));
            }
            Optional<String> login = Stream.of(SAKAI, ILIAS)
                    .map(pattern -> pattern.matcher(name))
                    .filter(Matcher::matches)
                    .map(parts -> parts.group(1))
                    .findFirst();
            Path attachments = entry.resolve("Submission attachment(s)");
            if (login.isPresent()
                    && Files.isDirectory(entry)
                    && (Files.isDirectory(attachments)
                            || !options.known()
                                    .with(Identifier.parse(login.get()))
                                    .isEmpty())) {
                Path files = Files.isDirectory(attachments, LinkOption.NOFOLLOW_LINKS) ? attachments : entry;
                folder.note(Student.of(name));
                folder.note(new Fact(name, Fact.Kind.ALIAS, login.get()));
                if (DownloadFolder.entries(files).isEmpty()) {
                    folder.take(entry);
                } else {
                    folder.take(entry, DownloadFile.of(Student.of(name), files));
                }
            }
        }
    }
}
