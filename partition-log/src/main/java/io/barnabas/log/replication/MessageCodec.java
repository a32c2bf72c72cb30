package io.barnabas.log.replication;

import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.LogPosition;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the {@link Message messages} between replicas. All numbers are big-endian.
 *
 * <pre>
 *   kind (1)   partition (16)   incarnation of the sender (8) and of the receiver (8)   epoch (4)   generation (8)
 *   and then by kind; behind {@link Message.Records} the batches, behind {@link Message.BeginEpoch} for a beginner a
 *   {@link ProducerSnapshot}
 * </pre>
 *
 * A frame is one message, or from feature level 6 on those of a round: {@link #ROUND}, and then each message behind its size (4).
 *
 * A new field comes last, where releases from 0.2 on ignore it. {@link Message.Records} and {@link Message.BeginEpoch} have
 * no such place, and earlier releases take a longer message for a broken connection: then the field needs a message of a new
 * kind, which every release ignores.
 */
final class MessageCodec {

    /** Stands where a message has its kind, and marks a node's heartbeat; the id of the node's process (16) follows. */
    private static final byte BEAT = 0x7F;

    /** Stands where a message has its kind, and marks a frame of several messages. */
    private static final byte ROUND = 0x7E;

    /** Stands where a message has its kind, and marks a {@link FullDiskNotice}. */
    static final byte FULL_DISK = 0x7D;

    private static final int BEAT_BYTES = 1 + 16;
    private static final int COMMON = 1 + 16 + 8 + 8 + 4 + 8;
    private static final int START = 4 + 8;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private MessageCodec() {}

    /** The kinds of messages. Codes never change their meaning. */
    private enum Kind {
        VOTE_REQUEST(0),
        VOTE_RESPONSE(1),
        BEGIN_EPOCH(2),
        FOLLOW(3),
        SYNCED(4),
        RECORDS(5),
        FIND_LEADER(6),
        STEPPED_DOWN(7),
        STALE_EPOCH(8),
        TIMEOUT_NOW(9),
        REMOVED(10);

        private static final @Nullable Kind[] BY_CODE = new Kind[Byte.MAX_VALUE];

        static {
            for (Kind kind : values()) {
                BY_CODE[kind.code] = kind;
            }
        }

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        static @Nullable Kind of(byte code) {
            return code < 0 || code >= BY_CODE.length ? null : BY_CODE[code];
        }
    }

    /** Returns the heartbeat of a node's process. */
    static ByteBuffer beat(UUID process) {
        return ByteBuffer.allocate(BEAT_BYTES)
                .put(BEAT)
                .putLong(process.getMostSignificantBits())
                .putLong(process.getLeastSignificantBits())
                .flip();
    }

    /** Adds to a {@link #beat} that the node's disks are responsive. Earlier releases neither send nor read this byte. */
    static ByteBuffer withResponsiveDisks(ByteBuffer beat) {
        return ByteBuffer.allocate(BEAT_BYTES + 1)
                .put(beat.duplicate())
                .put((byte) 1)
                .flip();
    }

    static boolean hasResponsiveDisks(ByteBuffer beat) {
        return beat.remaining() > BEAT_BYTES && beat.get(beat.position() + BEAT_BYTES) == 1;
    }

    /** The process that sent a {@link #beat}; empty when the frame is a message between replicas. */
    static Optional<UUID> processOf(ByteBuffer frame) {
        int at = frame.position();
        return frame.hasRemaining() && frame.get(at) == BEAT
                ? Optional.of(new UUID(frame.getLong(at + 1), frame.getLong(at + 1 + Long.BYTES)))
                : Optional.empty();
    }

    /** Returns what stands before a message of a size in the frame of a round. */
    static ByteBuffer roundPrefix(boolean isFirst, int size) {
        ByteBuffer prefix = ByteBuffer.allocate(1 + Integer.BYTES).put(ROUND).putInt(size);
        return prefix.position(isFirst ? 0 : 1);
    }

    /**
     * Splits a frame into its messages.
     *
     * @throws IllegalArgumentException when their sizes do not add up to the frame's
     */
    static List<ByteBuffer> messagesOf(ByteBuffer frame) {
        if (!frame.hasRemaining() || frame.get(frame.position()) != ROUND) {
            return List.of(frame);
        }
        List<ByteBuffer> messages = new ArrayList<>();
        for (int at = frame.position() + 1; at < frame.limit(); ) {
            int left = frame.limit() - at - Integer.BYTES;
            int size = left < 0 ? -1 : frame.getInt(at);
            if (size < 0 || size > left) {
                throw new IllegalArgumentException("a message frame is truncated");
            }
            messages.add(frame.slice(at + Integer.BYTES, size));
            at += Integer.BYTES + size;
        }
        return messages;
    }

    /**
     * A message that has arrived.
     *
     * @param rest the batches or producers behind the message
     */
    record Envelope(UUID partition, ReplicaId from, ReplicaId to, Message message, ByteBuffer rest) {}

    static ByteBuffer encode(UUID partition, ReplicaId from, ReplicaId to, Message message) {
        ByteBuffer out = ByteBuffer.allocate(COMMON + sizeOf(message));
        out.put(kindOf(message).code)
                .putLong(partition.getMostSignificantBits())
                .putLong(partition.getLeastSignificantBits())
                .putLong(from.incarnation())
                .putLong(to.incarnation())
                .putInt(message.epoch())
                .putLong(message.generation());
        switch (message) {
            case Message.VoteRequest ask ->
                out.put(bit(ask.preVote()))
                        .putInt(ask.position().epoch())
                        .putLong(ask.position().endOffset());
            case Message.VoteResponse vote ->
                out.put(bit(vote.preVote())).put(bit(vote.granted())).putInt(vote.currentEpoch());
            case Message.BeginEpoch lead -> {
                out.put(bit(lead.forNewLog()))
                        .putLong(lead.startOffset())
                        .putInt(lead.history().starts().size());
                lead.history()
                        .starts()
                        .forEach(start -> out.putInt(start.epoch()).putLong(start.offset()));
            }
            case Message.Follow follow ->
                out.putLong(follow.startOffset()).putLong(follow.endOffset()).putLong(follow.syncedOffset());
            case Message.Synced synced -> out.putLong(synced.startOffset()).putLong(synced.syncedOffset());
            case Message.Records records ->
                out.putLong(records.from())
                        .putLong(records.to())
                        .putLong(records.startOffset())
                        .putLong(records.highWatermark());
            case Message.FindLeader ask -> out.put(bit(ask.forNewLog()));
            case Message.SteppedDown resigned -> {}
            case Message.StaleEpoch outdated -> {}
            case Message.TimeoutNow takeOver -> {}
            case Message.Removed removed -> out.putLong(removed.toOffset());
        }
        return out.flip();
    }

    private static int sizeOf(Message message) {
        return switch (message) {
            case Message.VoteRequest ask -> 1 + 4 + 8;
            case Message.VoteResponse vote -> 1 + 1 + 4;
            case Message.BeginEpoch lead ->
                1 + 8 + 4 + START * lead.history().starts().size();
            case Message.Follow follow -> 3 * 8;
            case Message.Synced synced -> 2 * 8;
            case Message.Records records -> 4 * 8;
            case Message.FindLeader ask -> 1;
            case Message.SteppedDown resigned -> 0;
            case Message.StaleEpoch outdated -> 0;
            case Message.TimeoutNow takeOver -> 0;
            case Message.Removed removed -> 8;
        };
    }

    private static Kind kindOf(Message message) {
        return switch (message) {
            case Message.VoteRequest ask -> Kind.VOTE_REQUEST;
            case Message.VoteResponse vote -> Kind.VOTE_RESPONSE;
            case Message.BeginEpoch lead -> Kind.BEGIN_EPOCH;
            case Message.Follow follow -> Kind.FOLLOW;
            case Message.Synced synced -> Kind.SYNCED;
            case Message.Records records -> Kind.RECORDS;
            case Message.FindLeader ask -> Kind.FIND_LEADER;
            case Message.SteppedDown resigned -> Kind.STEPPED_DOWN;
            case Message.StaleEpoch outdated -> Kind.STALE_EPOCH;
            case Message.TimeoutNow takeOver -> Kind.TIMEOUT_NOW;
            case Message.Removed removed -> Kind.REMOVED;
        };
    }

    private static byte bit(boolean value) {
        return (byte) (value ? 1 : 0);
    }

    /** Whether this release knows the kind of message that the bytes begin with. */
    static boolean knows(ByteBuffer in) {
        return !in.hasRemaining() || Kind.of(in.get(in.position())) != null;
    }

    private static boolean carriesMore(Message message) {
        return message instanceof Message.Records || message instanceof Message.BeginEpoch lead && lead.forNewLog();
    }

    /**
     * Decodes a message.
     *
     * @param fromNode the node that sent it
     * @param toNode this node
     * @throws IllegalArgumentException when the bytes are no message
     */
    static Envelope decode(int fromNode, int toNode, ByteBuffer in) {
        try {
            byte code = in.get();
            Kind kind = Kind.of(code);
            if (kind == null) {
                throw new IllegalArgumentException("a message of unknown kind " + code);
            }
            UUID partition = new UUID(in.getLong(), in.getLong());
            ReplicaId from = new ReplicaId(fromNode, in.getLong());
            ReplicaId to = new ReplicaId(toNode, in.getLong());
            Message message = decode(kind, in.getInt(), in.getLong(), in);
            // Fields that a newer release has added to another message are ignored.
            return new Envelope(partition, from, to, message, carriesMore(message) ? in.slice() : NOTHING);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a message is truncated", e);
        }
    }

    private static Message decode(Kind kind, int epoch, long generation, ByteBuffer in) {
        return switch (kind) {
            case VOTE_REQUEST ->
                new Message.VoteRequest(epoch, generation, in.get() != 0, new LogPosition(in.getInt(), in.getLong()));
            case VOTE_RESPONSE ->
                new Message.VoteResponse(epoch, generation, in.get() != 0, in.get() != 0, in.getInt());
            case BEGIN_EPOCH -> {
                boolean forNewLog = in.get() != 0;
                long startOffset = in.getLong();
                yield new Message.BeginEpoch(epoch, generation, history(in), startOffset, forNewLog);
            }
            case FOLLOW -> new Message.Follow(epoch, generation, in.getLong(), in.getLong(), in.getLong());
            case SYNCED -> new Message.Synced(epoch, generation, in.getLong(), in.getLong());
            case RECORDS ->
                new Message.Records(epoch, generation, in.getLong(), in.getLong(), in.getLong(), in.getLong());
            case FIND_LEADER -> new Message.FindLeader(epoch, generation, in.get() != 0);
            case STEPPED_DOWN -> new Message.SteppedDown(epoch, generation);
            case STALE_EPOCH -> new Message.StaleEpoch(epoch, generation);
            case TIMEOUT_NOW -> new Message.TimeoutNow(epoch, generation);
            case REMOVED -> new Message.Removed(epoch, generation, in.getLong());
        };
    }

    private static LeaderHistory history(ByteBuffer in) {
        int count = in.getInt();
        if (count < 1 || count > in.remaining() / START) {
            throw new IllegalArgumentException("a history of " + count + " epochs");
        }
        List<LeaderHistory.Start> starts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            starts.add(new LeaderHistory.Start(in.getInt(), in.getLong()));
        }
        return new LeaderHistory(starts);
    }
}
