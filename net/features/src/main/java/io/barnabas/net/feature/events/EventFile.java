package io.barnabas.net.feature.events;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.gossip.rules.SharedEntries;
import io.barnabas.net.broker.gossip.rules.SharedEntries.Changes;
import io.barnabas.net.common.text.Words;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the events in a file with a line of JSON for each. New ones are appended, and the file is rewritten when half of it is outdated. */
final class EventFile {

    private static final Logger LOG = LoggerFactory.getLogger(EventFile.class);
    private static final int SPARE_LINES = 100;

    private final Path file;
    private final SharedEntries<Event> entries;
    private long position;
    private long lines;

    /** Whether appending is unsafe, because the file may end with a part of a line. */
    private boolean needsRewrite;

    EventFile(Path file, SharedEntries<Event> entries) {
        this.file = file;
        this.entries = entries;
    }

    /** Adds the stored events to the entries. A line that a crash has damaged costs only that event. */
    synchronized void load() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        int damaged = 0;
        for (String line : text.lines().toList()) {
            try {
                entries.add(ReportJson.read(line, Event.class));
            } catch (IOException | RuntimeException e) {
                damaged++;
            }
        }
        if (damaged > 0) {
            LOG.warn("skipped {} in {}", Words.count(damaged, "damaged line"), file);
        }
        // Other events may have arrived before these, so the positions do not tell which ones the file has.
        needsRewrite = true;
    }

    /** Writes and syncs the events that the file lacks. */
    synchronized void save() throws IOException {
        Changes<Event> added = entries.after(position, Integer.MAX_VALUE);
        if (added.entries().isEmpty()) {
            return;
        }
        if (needsRewrite || !Files.exists(file) || lines > 2L * entries.size() + SPARE_LINES) {
            rewrite();
            return;
        }
        needsRewrite = true;
        write(file, added.entries(), StandardOpenOption.APPEND);
        needsRewrite = false;
        lines += added.entries().size();
        position = added.position();
    }

    private void rewrite() throws IOException {
        Changes<Event> all = entries.after(0, Integer.MAX_VALUE);
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            write(next, all.entries(), StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent())) {
            directory.force(true);
        }
        needsRewrite = false;
        lines = all.entries().size();
        position = all.position();
    }

    private static void write(Path to, List<Event> events, OpenOption... options) throws IOException {
        Set<OpenOption> all = new HashSet<>(List.of(options));
        all.add(StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(to, all)) {
            Writer text = Channels.newWriter(
                    channel, StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE), -1);
            for (Event event : events) {
                text.write(ReportJson.write(event) + "\n");
            }
            text.flush();
            channel.force(false);
        }
    }
}
