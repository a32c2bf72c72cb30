package io.barnabas.net.delay.rules;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A committed record in the log of a schedule topic: a producer's request or a leader's {@link Note}. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogEntry(
        long offset, long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {}
