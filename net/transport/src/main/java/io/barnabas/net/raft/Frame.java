package io.barnabas.net.raft;

import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.HeldMemory;
import io.netty.channel.Channel;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A frame that has arrived, read from its beginning to its end. Its bytes are never reused, so that parsed messages may
 * refer to them.
 */
final class Frame {

    private final FrameType type;
    private final ByteBuffer body;
    private final HeldMemory memory;

    /** @param arrived the type's code and the body */
    Frame(ArrivedFrame arrived) throws GarbageException {
        byte[] bytes = arrived.bytes();
        Optional<FrameType> known = FrameType.of(bytes[0]);
        if (known.isEmpty()) {
            arrived.memory().giveBack();
            throw new GarbageException("frame of unknown kind " + bytes[0]);
        }
        this.type = known.get();
        this.body = ByteBuffer.wrap(bytes, 1, bytes.length - 1).slice();
        this.memory = arrived.memory();
    }

    /**
     * Reads a frame of another node whose hello was accepted. Empty when only newer releases know the frame's type: it is
     * skipped as if the network had lost it, for which all senders are prepared.
     */
    static Optional<Frame> ofNeighbour(Channel channel, Object arrived) throws GarbageException {
        ArrivedFrame frame = (ArrivedFrame) arrived;
        byte code = frame.bytes()[0];
        if (FrameType.of(code).isPresent()) {
            return Optional.of(new Frame(frame));
        }
        frame.memory().giveBack();
        PassedOver.tell(channel, "frames of kind " + code);
        return Optional.empty();
    }

    /**
     * Releases the memory of the frame's bytes, which are not needed any more, so that other frames may arrive in their
     * place.
     */
    void handled() {
        memory.giveBack();
    }

    FrameType type() {
        return type;
    }

    boolean hasMore() {
        return body.hasRemaining();
    }

    byte number1() throws GarbageException {
        try {
            return body.get();
        } catch (BufferUnderflowException e) {
            throw new GarbageException(type + " is truncated", e);
        }
    }

    int number4() throws GarbageException {
        try {
            return body.getInt();
        } catch (BufferUnderflowException e) {
            throw new GarbageException(type + " is truncated", e);
        }
    }

    long number8() throws GarbageException {
        try {
            return body.getLong();
        } catch (BufferUnderflowException e) {
            throw new GarbageException(type + " is truncated", e);
        }
    }

    /** Returns the next part, whose length comes before it, without a copy. */
    ByteBuffer part() throws GarbageException {
        return bytes(number4());
    }

    /** Returns the next {@code length} bytes, without a copy. */
    private ByteBuffer bytes(int length) throws GarbageException {
        if (length < 0 || length > body.remaining()) {
            throw new GarbageException(
                    type + " declares " + length + " bytes, but only " + body.remaining() + " remain");
        }
        ByteBuffer part = body.slice(body.position(), length);
        body.position(body.position() + length);
        return part;
    }

    /** Returns the remaining bytes, without a copy. */
    ByteBuffer rest() throws GarbageException {
        return bytes(body.remaining());
    }

    static String text(ByteBuffer utf8) {
        return StandardCharsets.UTF_8.decode(utf8).toString();
    }

    /**
     * Parses a message.
     *
     * @param alias whether the message may refer to the frame's bytes, which keeps the whole frame in memory for as long
     */
    static <T> T parse(Parser<T> parser, ByteBuffer part, boolean alias) throws GarbageException {
        try {
            CodedInputStream in = UnsafeByteOperations.unsafeWrap(part).newCodedInput();
            in.enableAliasing(alias);
            return parser.parseFrom(in);
        } catch (InvalidProtocolBufferException e) {
            throw new GarbageException("not a Raft message: " + e.getMessage(), e);
        }
    }
}
