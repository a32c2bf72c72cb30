package io.barnabas.net.feature.backup.rules;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The bytes of a metadata backup: gzip, whose CRC is the checksum, around one JSON object a line. Each has one field, named by
 * the kind of its {@link BackupEntry}. Readers skip kinds and fields that they do not know.
 */
public final class BackupFormat {

    /** Grows when earlier releases would restore a backup wrongly. */
    public static final int VERSION = 1;

    private static final Map<Class<? extends BackupEntry>, String> KINDS = Map.of(
            BackupEntry.Header.class,
            "backup",
            BackupEntry.Origin.class,
            "origin",
            BackupEntry.Topic.class,
            "topic",
            BackupEntry.Settings.class,
            "settings",
            BackupEntry.Credential.class,
            "credential",
            BackupEntry.Acl.class,
            "acl",
            BackupEntry.Quota.class,
            "quota",
            BackupEntry.Space.class,
            "space",
            BackupEntry.Group.class,
            "group",
            BackupEntry.End.class,
            "end");

    private static final Map<String, Class<? extends BackupEntry>> TYPES =
            KINDS.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    private BackupFormat() {}

    /** Thrown for a backup in a format that this release does not know. */
    public static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1L;

        NewerFormatException(int format) {
            super("the backup has format " + format + ", written by a later release; restore it with that release");
        }
    }

    /** A writer of one backup. */
    public static final class Writer implements Closeable {
        private final OutputStream out;
        private long entries;

        public Writer(OutputStream into, String clusterId, long timeMs) throws IOException {
            this.out = new BufferedOutputStream(new GZIPOutputStream(into));
            line(new BackupEntry.Header(VERSION, clusterId, timeMs));
        }

        public void add(BackupEntry entry) throws IOException {
            line(entry);
            entries++;
        }

        private void line(BackupEntry entry) throws IOException {
            out.write(JSON.writeValueAsBytes(Map.of(Objects.requireNonNull(KINDS.get(entry.getClass())), entry)));
            out.write('\n');
        }

        @Override
        public void close() throws IOException {
            try (out) {
                line(new BackupEntry.End(entries));
            }
        }
    }

    /** Reads the entries between the first and the last line. They are known to be intact only when this returns. */
    public static void read(InputStream bytes, Consumer<BackupEntry> reader) throws IOException {
        try (Reader entries = new Reader(bytes)) {
            for (Optional<BackupEntry> entry = entries.next(); entry.isPresent(); entry = entries.next()) {
                reader.accept(entry.get());
            }
        }
    }

    /** A reader of the entries between the first and the last line. They are known to be intact only at the end. */
    public static final class Reader implements Closeable {

        private final MappingIterator<JsonNode> lines;
        private long entries;

        public Reader(InputStream bytes) throws IOException {
            this.lines = JSON.readerFor(JsonNode.class).readValues(new GZIPInputStream(bytes));
            int format = lines.hasNextValue()
                    ? lines.nextValue().path("backup").path("format").asInt()
                    : 0;
            if (format != VERSION) {
                throw format > VERSION ? new NewerFormatException(format) : new IOException("it is not a backup");
            }
        }

        /** Returns the next entry; empty, once, at the end. */
        public Optional<BackupEntry> next() throws IOException {
            while (lines.hasNextValue()) {
                Optional<BackupEntry> entry = entry(lines.nextValue());
                if (entry.equals(Optional.of(new BackupEntry.End(entries++))) && !lines.hasNextValue()) {
                    return Optional.empty();
                }
                if (entry.isPresent()) {
                    return entry;
                }
            }
            throw new IOException("lines are missing");
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    /** Reads the Raft index from the beginning of a backup, without the checksum; empty if it has none or is unreadable. */
    public static Optional<Long> indexIn(InputStream beginning) {
        List<BackupEntry> entries = new ArrayList<>();
        try {
            read(beginning, entries::add);
        } catch (IOException cutOff) {
            // The origin is the first entry, so the rest is not needed.
        }
        return !entries.isEmpty() && entries.getFirst() instanceof BackupEntry.Origin(long index)
                ? Optional.of(index)
                : Optional.empty();
    }

    private static Optional<BackupEntry> entry(JsonNode line) throws IOException {
        for (Map.Entry<String, JsonNode> field : line.properties()) {
            Class<? extends BackupEntry> type = TYPES.get(field.getKey());
            if (type != null && field.getValue().isObject()) {
                return Optional.of(JSON.treeToValue(field.getValue(), type));
            }
        }
        return Optional.empty();
    }
}
