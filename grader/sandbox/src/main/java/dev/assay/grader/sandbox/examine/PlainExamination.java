package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.PlainEvent;
import dev.assay.exam.protocol.PlainOrder;
import dev.assay.grader.input.intake.PrintableText;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * One process of an import's comparison run. Its files come through a pipe, so no other user can read them.
 *
 * @param junit the jars that replace JUnit 5, if any
 */
public record PlainExamination(PlainOrder order, List<Path> junit, Contents contents, Consumer<PlainEvent> events) {
    /** The files of the process's private folder. */
    public interface Contents {
        /** Adds an entry for each file and folder. */
        void addTo(ZipOutputStream zip) throws IOException;
    }

    /** Passes the events on, and says why the process ended early if it did. */
    Optional<String> run(ChildProcess child, Duration patience) throws IOException {
        try (SilenceTimeout silence = new SilenceTimeout(patience, Duration.ofHours(1), child::kill)) {
            OutputStream orders = new BufferedOutputStream(child.orders());
            try (ZipOutputStream zip = new ZipOutputStream(orders)) {
                zip.setLevel(Deflater.NO_COMPRESSION);
                zip.putNextEntry(new ZipEntry("order"));
                ObjectOutputStream objects = new ObjectOutputStream(zip);
                objects.writeObject(order);
                objects.flush();
                contents.addTo(zip);
            }
            DataInputStream answers = new DataInputStream(child.answers());
            for (PlainEvent event = PlainEvent.read(answers);
                    event.kind() != PlainEvent.Kind.DONE;
                    event = PlainEvent.read(answers)) {
                silence.sign();
                events.accept(event);
            }
            return Optional.empty();
        } catch (EOFException ended) {
            String fate = child.fate();
            return Optional.of(child.errors()
                    .lines()
                    .reduce((_, later) -> later)
                    .map(last -> fate + ": " + PrintableText.line(last, 300))
                    .orElse(fate));
        }
    }
}
