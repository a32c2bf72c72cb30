package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.JournalHistory;
import io.barnabas.chaos.rules.history.JournalWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A journal file to which a run appends its events, so that a long run needs no memory for them and they outlast the
 * process. Not thread-safe.
 */
public final class Journal implements AutoCloseable {

    private final Path file;
    private final JournalWriter writer;

    /** Creates a journal; fails when the file exists. */
    public Journal(Path file) throws IOException {
        this.file = file;
        Files.createDirectories(file.toAbsolutePath().getParent());
        this.writer = new JournalWriter(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW));
    }

    /** Appends an event. It may stay buffered until {@link #history} or {@link #close}. */
    void add(Event event) {
        try {
            writer.write(event);
            if (event instanceof Event.FaultBegin || event instanceof Event.FaultEnd) {
                // An interrupted run then has the events up to its last fault on disk.
                writer.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the journal " + file + "; is its disk full?", e);
        }
    }

    /** Returns the events written so far. */
    History history() {
        try {
            writer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the journal " + file + "; is its disk full?", e);
        }
        return of(file);
    }

    /** Returns the history in the journal file of an earlier run. */
    public static History of(Path file) {
        return new JournalHistory(() -> Files.newBufferedReader(file));
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
