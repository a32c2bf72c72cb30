package io.barnabas.chaos.rules.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of {@link JournalWriter}. An incomplete last line is ignored, since the writer may have been killed
 * or its disk full; an invalid line anywhere else is an error. Closes its reader at the end.
 */
public final class JournalReader implements Iterator<Event> {

    private final BufferedReader in;
    private long line;
    private @Nullable String text;
    private @Nullable Event next;
    private boolean torn;

    /** Starts to read, and stays one line ahead. */
    public JournalReader(Reader in) {
        this.in = new BufferedReader(in);
        text = readLine();
        advance();
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    /**
     * Returns the next event.
     *
     * @throws IllegalArgumentException when the following line is invalid and not the last; the message names the line
     */
    @Override
    public Event next() {
        if (next == null) {
            throw new NoSuchElementException("the journal ends after line " + line);
        }
        Event event = next;
        advance();
        return event;
    }

    /** Returns whether the last line was incomplete. Valid when there is no next event. */
    public boolean torn() {
        return torn;
    }

    private void advance() {
        next = null;
        if (text == null) {
            return;
        }
        String current = text;
        text = readLine();
        line++;
        try {
            next = JournalFormat.READER.readValue(current);
        } catch (JsonProcessingException e) {
            if (text != null) {
                throw new IllegalArgumentException(
                        "line " + line + " of the journal is not a valid event: " + e.getOriginalMessage(), e);
            }
            torn = true;
        }
    }

    private String readLine() {
        try {
            String read = in.readLine();
            if (read == null) {
                in.close();
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the journal after line " + line, e);
        }
    }
}
