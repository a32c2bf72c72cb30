package io.barnabas.net.feature.schema;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.SchemaPolicy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Collects the schema ids of one batch's records, from their headers or else from the first bytes of keys and values. A key or
 * value that is null needs none.
 */
final class BatchSchemaIds implements RecordValidator {
    private static final int MAX_FAULTS = 100;
    private static final int MAX_IDS = 1_000;

    private final SchemaValidation validation;
    private final @Nullable OtherHeaders others;
    private final Side key;
    private final Side value;
    private final Prefix headerName = new Prefix();
    private final Map<SchemaValidation.Use, Integer> uses = new LinkedHashMap<>();
    private final List<BatchCheck.RecordFault> faults = new ArrayList<>();

    /** The first bytes of a field. */
    private static final class Prefix implements Pieces {
        /** One byte more than the longest id or header name, so that a longer name differs. */
        final ByteBuffer bytes = ByteBuffer.allocate(SchemaId.MAX_SIZE + 1);

        Prefix cleared() {
            bytes.clear();
            return this;
        }

        @Override
        public void take(byte[] piece, int offset, int length) {
            bytes.put(piece, offset, Math.min(length, bytes.remaining()));
        }

        boolean is(byte[] other) {
            return Arrays.equals(bytes.array(), 0, bytes.position(), other, 0, other.length);
        }
    }

    /** The keys or the values. */
    private static final class Side {
        final Optional<SchemaPolicy> policy;
        final String header;
        final byte[] headerBytes;
        final Prefix prefix = new Prefix();

        /** The id of the record before, which most records share. */
        @Nullable
        SchemaId last;

        Side(Optional<SchemaPolicy> policy, String header) {
            this.policy = policy;
            this.header = header;
            this.headerBytes = header.getBytes(StandardCharsets.US_ASCII);
        }
    }

    BatchSchemaIds(
            SchemaValidation validation,
            Optional<SchemaPolicy> keys,
            Optional<SchemaPolicy> values,
            @Nullable OtherHeaders others) {
        this.others = others;
        this.validation = validation;
        this.key = new Side(keys, SchemaId.KEY_HEADER);
        this.value = new Side(values, SchemaId.VALUE_HEADER);
    }

    @Override
    public void inspect(RecordStream record) throws UnreadableRecordsException {
        if (record.index() == 0) {
            uses.clear();
            faults.clear();
            key.last = null;
            value.last = null;
        }
        boolean hasKey = record.key(key.prefix.cleared()) >= 0;
        boolean hasValue = record.value(value.prefix.cleared()) >= 0;
        for (int left = record.headers(); left > 0; left--) {
            record.headerKey(others == null ? headerName.cleared() : both(headerName.cleared(), others.name()));
            Side named = headerName.is(key.headerBytes) ? key : headerName.is(value.headerBytes) ? value : null;
            record.headerValue(named != null ? named.prefix.cleared() : others == null ? null : others.value());
        }
        if (others != null && !others.needsSchemas()) {
            return;
        }
        if (hasKey) {
            note(key, record.index());
        }
        if (hasValue) {
            note(value, record.index());
        }
    }

    private static Pieces both(Pieces first, Pieces second) {
        return (piece, offset, length) -> {
            first.take(piece, offset, length);
            second.take(piece, offset, length);
        };
    }

    private void note(Side side, int index) {
        if (side.policy.isEmpty() || faults.size() == MAX_FAULTS) {
            return;
        }
        SchemaPolicy policy = side.policy.get();
        Optional<SchemaId> id = SchemaId.read(side.prefix.bytes.flip());
        if (id.isEmpty()) {
            faults.add(new BatchCheck.RecordFault(
                    index,
                    "its " + policy.side() + " has no schema id, neither in its first bytes nor in the header "
                            + side.header));
        } else if (uses.size() > MAX_IDS) {
            faults.add(new BatchCheck.RecordFault(index, "a batch may refer to at most " + MAX_IDS + " schemas"));
        } else if (!id.get().equals(side.last)) {
            side.last = id.get();
            uses.putIfAbsent(new SchemaValidation.Use(policy, id.get()), index);
        }
    }

    @Override
    public boolean isAccepted() {
        return faults.isEmpty() && validation.areAccepted(uses.keySet());
    }

    @Override
    public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
        return faults.isEmpty()
                ? CompletableFuture.supplyAsync(() -> validation.decide(uses), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(Optional.of(SchemaValidation.refusal(faults)));
    }
}
