package dev.assay.grader.cli.submit;

import dev.assay.grader.cli.submit.Answer.State;
import dev.assay.grader.cli.submit.Answer.Upload;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.reports.format.ReportFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One submission from start to end: sends a project, prints the receipt, waits, and reports the result. */
public final class SubmitRun {
    private static final String SCORE = ReportFormat.JSON.fileName();

    /** About half an hour. */
    private static final int MAX_WAITS = 1_800 / CourseApi.WAIT_SECONDS;

    private static final int UNAUTHORIZED = 401;
    private static final int LATE = 409;

    private final Terminal terminal;
    private final OutputFolder folder;
    private final Tokens tokens;
    private final Consumer<Duration> pause;

    /**
     * What to submit, and where.
     *
     * @param assignment its name in the course file
     * @param confirmsLate whether the student accepts the cost of a late upload
     */
    public record Request(Path project, Intake intake, ServerAddress server, String assignment, boolean confirmsLate) {}

    private record Receipt(Upload upload, String token) {}

    private SubmitRun(Terminal terminal, OutputFolder folder, Tokens tokens, Consumer<Duration> pause) {
        this.terminal = terminal;
        this.folder = folder;
        this.tokens = tokens;
        this.pause = pause;
    }

    /**
     * Deletes the folder's old score, so that nobody takes it for this submission's, however the command ends.
     *
     * @param pause waits between two requests
     */
    public static SubmitRun start(Terminal terminal, OutputFolder folder, Tokens tokens, Consumer<Duration> pause)
            throws IOException {
        folder.forget(SCORE);
        return new SubmitRun(terminal, folder, tokens, pause);
    }

    /**
     * Submits a project and returns the exit code.
     *
     * @throws SubmitFailure if there is no result to show
     */
    public int submit(Request request) throws IOException, SubmitFailure {
        Work work = Work.in(request.project(), request.intake());
        work.warnings().forEach(text -> terminal.say("warning: " + PrintableText.lines(text, Answer.MAX_CHARS)));
        byte[] zip = work.files().zipped();
        try (CourseApi api = new CourseApi(request.server(), pause)) {
            Receipt receipt = send(api, request, zip);
            print(receipt.upload(), request);
            return report(await(api, receipt, request), work, request);
        }
    }

    private Receipt send(CourseApi api, Request request, byte[] zip) throws IOException, SubmitFailure {
        Optional<String> given = tokens.fromEnvironment();
        Optional<String> known = given.isPresent() ? given : tokens.saved(request.server());
        String problem = "you need a token";
        if (known.isPresent()) {
            Optional<Receipt> receipt = sendWith(known.get(), api, request, zip);
            if (receipt.isPresent()) {
                return receipt.get();
            }
            problem = "the server does not accept " + (given.isPresent() ? Tokens.VARIABLE : "your saved token");
        }
        Optional<String> typed = given.isPresent() ? Optional.empty() : tokens.ask(request.server());
        if (typed.isPresent()) {
            Optional<Receipt> receipt = sendWith(typed.get(), api, request, zip);
            if (receipt.isPresent()) {
                save(typed.get(), request);
                return receipt.get();
            }
            problem = "the server does not accept this token";
        }
        throw SubmitFailure.nothingSubmitted(
                ExitCode.USAGE,
                "%s. Create one at %s. Put it into %s, or unset that and run this command in a terminal."
                        .formatted(problem, request.server().at("/tokens"), Tokens.VARIABLE));
    }

    /** Empty if the token is not valid. */
    private static Optional<Receipt> sendWith(String token, CourseApi api, Request request, byte[] zip)
            throws SubmitFailure {
        // The HTTP client would quote any other token in an exception.
        if (!token.matches("[!-~]+")) {
            return Optional.empty();
        }
        return switch (api.upload(token, request.assignment(), zip, request.confirmsLate())) {
            case Upload upload
            when !upload.isRetry() && !upload.sha256().equals(Sha256.hex(zip)) ->
                throw new SubmitFailure(
                        ExitCode.TROUBLE, "the server has stored other bytes than were sent. Submit again.");
            case Upload upload -> Optional.of(new Receipt(upload, token));
            case Answer.Refused refused when refused.status() == UNAUTHORIZED -> Optional.empty();
            case Answer.Refused(int status, String message) ->
                throw SubmitFailure.nothingSubmitted(
                        ExitCode.USAGE, status == LATE ? message + " To submit anyway, add --late." : message);
            case Answer.Unanswered none
            when none.mayHaveArrived() ->
                throw new SubmitFailure(
                        ExitCode.TROUBLE,
                        "there is no receipt, so your work may not have been submitted: " + none.reason()
                                + " Submit again; unchanged work does not count twice.");
            case Answer.Unanswered none -> throw SubmitFailure.nothingSubmitted(ExitCode.TROUBLE, none.reason());
        };
    }

    private void save(String token, Request request) {
        try {
            terminal.say("saved your token in " + tokens.save(request.server(), token, request.project()));
        } catch (IOException e) {
            terminal.say("your token was not saved (%s), so you will be asked again".formatted(e.getMessage()));
        }
    }

    private void print(Upload upload, Request request) {
        String headline = upload.isRetry() ? "The server already has this work for %s." : "Submitted to %s.";
        terminal.out().println(headline.formatted(PrintableText.line(request.assignment(), Answer.MAX_CHARS)));
        field("received", List.of(upload.receivedAt()));
        field("receipt", List.of(page(upload, request)));
        field("SHA-256", List.of(upload.sha256()));
        field("files", upload.files());
        field("notes", upload.notes());
        terminal.out().println();
        terminal.out().flush();
    }

    private void field(String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            terminal.out().println("  %-9s %s".formatted(i == 0 ? name : "", values.get(i)));
        }
    }

    private Upload await(CourseApi api, Receipt receipt, Request request) throws SubmitFailure {
        Upload upload = receipt.upload();
        if (upload.state() == State.WAITING) {
            terminal.say("waiting for the result; your work stays submitted if you stop now");
        }
        for (int waits = 0; upload.state() == State.WAITING && waits < MAX_WAITS; waits++) {
            if (waits > 0) {
                pause.accept(Duration.ofSeconds(1)); // A busy server may answer without waiting.
            }
            upload = switch (api.await(receipt.token(), upload.id())) {
                case Upload later -> later;
                case Answer.Refused refused -> throw noResult(refused.message(), upload, request);
                case Answer.Unanswered none -> throw noResult(none.reason(), upload, request);
            };
        }
        return upload;
    }

    private int report(Upload upload, Work work, Request request) throws IOException, SubmitFailure {
        return switch (upload.state()) {
            case WAITING -> throw noResult("it is still waiting to be graded.", upload, request);
            case DELAYED -> throw noResult("grading is delayed, which is not your fault.", upload, request);
            case GRADED -> {
                Scorecard card = card(upload, "score", request)
                        .orElseThrow(() -> noResult("the server has sent no score.", upload, request));
                Path file = folder.write(SCORE, ScoreJson.bytes(card));
                int exitCode = show(card, work, request);
                terminal.say("wrote " + file);
                yield exitCode;
            }
            case LIMITED -> {
                Optional<Scorecard> results = card(upload, "publicResults", request);
                results.ifPresent(_ -> terminal.out().println("These are only the public tests, not your score.\n"));
                int exitCode = results.isPresent() ? show(results.get(), work, request) : ExitCode.HOLDS;
                terminal.say(("your work is submitted and counts, but you have reached the daily limit of hidden"
                                + " results, so there is no %s. The score will appear at %s%s.")
                        .formatted(
                                SCORE,
                                page(upload, request),
                                upload.limitedUntil()
                                        .map(time -> " from " + time)
                                        .orElse("")));
                yield exitCode;
            }
        };
    }

    private static Optional<Scorecard> card(Upload upload, String field, Request request) throws SubmitFailure {
        try {
            return upload.card(field);
        } catch (IllegalArgumentException _) {
            throw noResult("this copy of Assay cannot read the server's score. Update your project.", upload, request);
        }
    }

    /** Prints a scorecard, and returns its exit code. */
    private int show(Scorecard card, Work work, Request request) {
        // The traces stay on the server, so no command may refer to them.
        Scorecard local = card.withTests(
                card.tests().stream().map(Scorecard.TestScore::withoutTrace).toList());
        TerminalCard.Style style = terminal.style();
        style = style.of(request.project().toString(), style.results());
        terminal.out()
                .print(TerminalCard.progress(
                        local, style, TerminalCard.Detail.ALL_FAILURES, List.of(), work.sources(), Map.of()));
        terminal.out().flush();
        return card.status() == Scorecard.Status.UNGRADABLE ? ExitCode.UNGRADABLE : ExitCode.HOLDS;
    }

    private static SubmitFailure noResult(String reason, Upload upload, Request request) {
        return new SubmitFailure(
                ExitCode.TROUBLE,
                "your work is submitted, but there is no result yet: %s It will appear at %s."
                        .formatted(reason, page(upload, request)));
    }

    private static String page(Upload upload, Request request) {
        return request.server().at("/uploads/" + upload.id()).toString();
    }
}
