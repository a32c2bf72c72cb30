package io.barnabas.cli.restore;

import io.barnabas.cli.shared.Progress;
import io.barnabas.net.common.text.Controls;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The notes for the user beside the table of partitions. Each note goes to the standard error at once. For any thread. */
final class Notes {

    private static final int NAMED = 10;

    private final Progress progress;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> failures = new LinkedHashSet<>();

    Notes(Progress progress) {
        this.progress = progress;
    }

    /** Returns the display of long work, which shares the standard error with the notes. */
    Progress progress() {
        return progress;
    }

    /** Prints a line that is of interest only for the moment. */
    synchronized void progress(String line) {
        progress.err().println(Controls.shown(line));
        progress.err().flush();
    }

    synchronized void add(String note) {
        if (notes.add(note)) {
            progress(note);
        }
    }

    /** Notes something that the backup has, and that was not restored or cannot be checked. The command then fails. */
    synchronized void failed(String note) {
        failures.add(note);
        add(note);
    }

    synchronized List<String> all() {
        return List.copyOf(notes);
    }

    synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns the first of some names, and how many more there are. */
    static String named(Collection<String> names) {
        return names.stream().sorted().limit(NAMED).collect(Collectors.joining(", "))
                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
    }

    static String time(long timeMs) {
        return Instant.ofEpochMilli(timeMs).toString();
    }
}
