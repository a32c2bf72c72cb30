package io.barnabas.net.feature.find.rules;

import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Match;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tests records against a search while they are read, and keeps a bounded part of each that matches. For one thread. */
public final class RecordMatcher {

    /** The most bytes that are kept of a key, of a header's name or value, and of all headers together. */
    private static final int MAX_PART = 1 << 20;

    private final FindRequest request;
    private final byte[][] keys;
    private final Field key = new Field(MAX_PART);
    private final Field value = new Field(Findings.MAX_BYTES);
    private final Field headerName = new Field(MAX_PART);
    private final Field headerValue = new Field(MAX_PART);

    /** @param keys the encodings of the key, of which a record must have one; empty for any key */
    public RecordMatcher(FindRequest request, List<byte[]> keys) {
        this.request = request;
        this.keys = keys.toArray(byte[][]::new);
    }

    /** Reads the record at which a stream stands; returns null unless it matches. */
    public @Nullable Match test(RecordStream record, int partition, int leaderEpoch) throws UnreadableRecordsException {
        if (record.timestamp() < request.sinceMs() || record.timestamp() > request.untilMs()) {
            return null;
        }
        key.length = record.key(key.cleared());
        return hasKey() ? readRest(record, partition, leaderEpoch) : null;
    }

    private boolean hasKey() {
        for (byte[] wanted : keys) {
            if (key.is(wanted)) {
                return true;
            }
        }
        return keys.length == 0;
    }

    private @Nullable Match readRest(RecordStream record, int partition, int leaderEpoch)
            throws UnreadableRecordsException {
        value.length = record.value(value.cleared());
        boolean cut = key.isCut() || value.isCut();
        List<Match.Header> missing = new ArrayList<>(request.headers());
        List<Match.Header> headers = new ArrayList<>();
        long headerBytes = 0;
        for (int left = record.headers(); left > 0; left--) {
            record.headerKey(headerName.cleared());
            headerValue.length = record.headerValue(headerValue.cleared());
            String name = new String(headerName.bytes, 0, headerName.kept, StandardCharsets.UTF_8);
            missing.removeIf(wanted -> wanted.name().equals(name) && headerValue.is(wanted.value()));
            Match.Header header = new Match.Header(name, headerValue.copy());
            headerBytes += header.size();
            if (headerBytes <= MAX_PART) {
                headers.add(header);
            } else {
                cut = true;
            }
        }
        return missing.isEmpty()
                ? new Match(
                        partition,
                        record.offset(),
                        record.timestamp(),
                        leaderEpoch,
                        key.copy(),
                        value.copy(),
                        headers,
                        cut)
                : null;
    }

    /** The beginning of a field of a record. */
    private static final class Field implements Pieces {

        private final int maxBytes;
        private byte[] bytes = new byte[256];
        private int kept;

        /** The length of the whole field; negative when it is null. */
        private int length;

        Field(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        Field cleared() {
            kept = 0;
            return this;
        }

        @Override
        public void take(byte[] piece, int offset, int size) {
            int taken = Math.min(size, maxBytes - kept);
            if (kept + taken > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, kept + taken, maxBytes));
            }
            System.arraycopy(piece, offset, bytes, kept, taken);
            kept += taken;
        }

        boolean is(byte @Nullable [] wanted) {
            return wanted == null
                    ? length < 0
                    : length == wanted.length && Arrays.equals(bytes, 0, kept, wanted, 0, length);
        }

        boolean isCut() {
            return length > kept;
        }

        byte @Nullable [] copy() {
            return length < 0 ? null : Arrays.copyOf(bytes, kept);
        }
    }
}
