package io.barnabas.net.raft;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The types of frames; the code is the first byte after the length. Codes never change their meaning. Releases from 0.2 on
 * skip types that they do not know; earlier ones end the connection.
 */
enum FrameType {
    /** {@link Hello}: the first frame of the node that connects. */
    HELLO(1),
    /** Accepts a hello; empty. */
    WELCOME(2),
    /** Refuses a hello: the reason in UTF-8. The connection ends. */
    REFUSED(3),
    /** appender (8), length and bytes of AppendEntriesRequestProto. */
    APPEND(4),
    /** Several of: appender (8), length and bytes of AppendEntriesRequestProto. */
    HEARTBEATS(5),
    /** Several of: appender (8), status (1), length and bytes: a reply proto, or call id (8), heartbeat (1), text. */
    APPEND_REPLIES(6),
    /** id (8), {@link CallMethod} (1), the request's proto. */
    CALL(7),
    /** id (8), the reply's proto. */
    ANSWER(8),
    /** id (8), length of and name of an exception's class, its message. */
    FAILURE(9),
    /** A message between partition replicas, as these write it. */
    REPLICAS(10),
    /** id (8), a request between nodes outside of Raft; answered by an {@link #ANSWER} or a {@link #FAILURE}. */
    QUESTION(11),
    /** id (8), the body of a {@link ProbeLink}'s probe; answered by an {@link #ANSWER}, or not at all. */
    PROBE(12);

    private static final @Nullable FrameType[] BY_CODE = new FrameType[13];

    static {
        for (FrameType type : values()) {
            BY_CODE[type.code] = type;
        }
    }

    private final byte code;

    FrameType(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }

    static Optional<FrameType> of(byte code) {
        return code > 0 && code < BY_CODE.length ? Optional.ofNullable(BY_CODE[code]) : Optional.empty();
    }
}
