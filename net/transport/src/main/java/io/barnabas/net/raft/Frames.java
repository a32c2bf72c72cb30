package io.barnabas.net.raft;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Writes frames: a length of four bytes, the type's code, the body. Each is one buffer. */
final class Frames {

    private static final int LENGTH_BYTES = 4;
    private static final int TYPE_BYTES = 1;
    private static final int ID_BYTES = 8;
    private static final int MAX_TEXT = 2_000;

    private Frames() {}

    static ByteBuf hello(ByteBufAllocator alloc, Hello hello) {
        ByteBuf out = begin(alloc, FrameType.HELLO, Hello.MAX_BYTES);
        hello.writeTo(out);
        return end(out);
    }

    static ByteBuf welcome(ByteBufAllocator alloc, Welcome welcome) {
        ByteBuf out = begin(alloc, FrameType.WELCOME, 0);
        welcome.writeTo(out);
        return end(out);
    }

    static ByteBuf refused(ByteBufAllocator alloc, String reason) {
        byte[] text = text(reason);
        return end(begin(alloc, FrameType.REFUSED, text.length).writeBytes(text));
    }

    static ByteBuf call(ByteBufAllocator alloc, long id, CallMethod method, MessageLite request) {
        ByteBuf out = begin(alloc, FrameType.CALL, ID_BYTES + 1 + request.getSerializedSize());
        out.writeLong(id).writeByte(method.code());
        write(out, request);
        return end(out);
    }

    static ByteBuf answer(ByteBufAllocator alloc, long id, MessageLite reply) {
        ByteBuf out = begin(alloc, FrameType.ANSWER, ID_BYTES + reply.getSerializedSize());
        out.writeLong(id);
        write(out, reply);
        return end(out);
    }

    static ByteBuf failure(ByteBufAllocator alloc, long id, Throwable error) {
        byte[] name = text(error.getClass().getName());
        byte[] message = text(String.valueOf(error.getMessage()));
        ByteBuf out = begin(alloc, FrameType.FAILURE, ID_BYTES + LENGTH_BYTES + name.length + message.length);
        out.writeLong(id).writeInt(name.length).writeBytes(name).writeBytes(message);
        return end(out);
    }

    /** An append request with entries. */
    static ByteBuf append(ByteBufAllocator alloc, long appender, AppendEntriesRequestProto request) {
        int size = request.getSerializedSize();
        ByteBuf out = begin(alloc, FrameType.APPEND, ID_BYTES + LENGTH_BYTES + size);
        out.writeLong(appender).writeInt(size);
        write(out, request);
        return end(out);
    }

    /** A message between replicas on different nodes, in pieces. */
    static ByteBuf replicas(ByteBufAllocator alloc, List<ByteBuffer> pieces) {
        int size = 0;
        for (ByteBuffer piece : pieces) {
            size += piece.remaining();
        }
        ByteBuf out = begin(alloc, FrameType.REPLICAS, size);
        pieces.forEach(piece -> out.writeBytes(piece.duplicate()));
        return end(out);
    }

    /** A request of one node to another, outside of Raft. */
    static ByteBuf question(ByteBufAllocator alloc, long id, ByteBuffer question) {
        return numbered(alloc, FrameType.QUESTION, id, question);
    }

    static ByteBuf probe(ByteBufAllocator alloc, long id, ByteBuffer probe) {
        return numbered(alloc, FrameType.PROBE, id, probe);
    }

    /** The answer to a {@link #question} or a {@link #probe}. */
    static ByteBuf answer(ByteBufAllocator alloc, long id, ByteBuffer answer) {
        return numbered(alloc, FrameType.ANSWER, id, answer);
    }

    private static ByteBuf numbered(ByteBufAllocator alloc, FrameType type, long id, ByteBuffer body) {
        ByteBuf out = begin(alloc, type, ID_BYTES + body.remaining());
        out.writeLong(id).writeBytes(body.duplicate());
        return end(out);
    }

    /** A heartbeat with the id of its appender. */
    record Heartbeat(long appender, AppendEntriesRequestProto request) {

        int size() {
            return ID_BYTES + LENGTH_BYTES + request.getSerializedSize();
        }
    }

    static ByteBuf heartbeats(ByteBufAllocator alloc, List<Heartbeat> heartbeats) {
        ByteBuf out = begin(
                alloc,
                FrameType.HEARTBEATS,
                heartbeats.stream().mapToInt(Heartbeat::size).sum());
        for (Heartbeat heartbeat : heartbeats) {
            out.writeLong(heartbeat.appender()).writeInt(heartbeat.request().getSerializedSize());
            write(out, heartbeat.request());
        }
        return end(out);
    }

    /** The outcome of an append or a heartbeat. */
    sealed interface AppendAnswer {

        /** The id of the appender that sent the request. */
        long appender();

        int size();

        /** The reply of Ratis. */
        record Reply(long appender, AppendEntriesReplyProto reply) implements AppendAnswer {
            @Override
            public int size() {
                return ID_BYTES + 1 + LENGTH_BYTES + reply.getSerializedSize();
            }
        }

        /** The request could not be carried out, for instance because the group does not run there. */
        record Failed(long appender, long callId, boolean heartbeat, String reason) implements AppendAnswer {
            @Override
            public int size() {
                return ID_BYTES + 1 + LENGTH_BYTES + ID_BYTES + 1 + text(reason).length;
            }
        }
    }

    static ByteBuf replies(ByteBufAllocator alloc, List<AppendAnswer> answers) {
        ByteBuf out = begin(
                alloc,
                FrameType.APPEND_REPLIES,
                answers.stream().mapToInt(AppendAnswer::size).sum());
        for (AppendAnswer answer : answers) {
            out.writeLong(answer.appender());
            switch (answer) {
                case AppendAnswer.Reply reply -> {
                    out.writeByte(0).writeInt(reply.reply().getSerializedSize());
                    write(out, reply.reply());
                }
                case AppendAnswer.Failed failed -> {
                    byte[] reason = text(failed.reason());
                    out.writeByte(1).writeInt(ID_BYTES + 1 + reason.length);
                    out.writeLong(failed.callId())
                            .writeBoolean(failed.heartbeat())
                            .writeBytes(reason);
                }
            }
        }
        return end(out);
    }

    static AppendAnswer readReply(Frame frame) throws GarbageException {
        long appender = frame.number8();
        byte status = frame.number1();
        ByteBuffer part = frame.part();
        return switch (status) {
            case 0 -> new AppendAnswer.Reply(appender, Frame.parse(AppendEntriesReplyProto.parser(), part, false));
            case 1 -> {
                if (part.remaining() < ID_BYTES + 1) {
                    throw new GarbageException("a failed append without its id");
                }
                yield new AppendAnswer.Failed(appender, part.getLong(), part.get() != 0, Frame.text(part));
            }
            // Not skipped: a leader counts on the answer, and sends the request again once the connection is reopened.
            default -> throw new GarbageException("a reply with status " + status);
        };
    }

    /** Writes a text after its length, as {@link Frame#part} reads it. */
    static void writePart(ByteBuf out, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(utf8.length).writeBytes(utf8);
    }

    private static ByteBuf begin(ByteBufAllocator alloc, FrameType type, int size) {
        return alloc.directBuffer(LENGTH_BYTES + TYPE_BYTES + size).writeInt(0).writeByte(type.code());
    }

    private static ByteBuf end(ByteBuf out) {
        return out.setInt(0, out.readableBytes() - LENGTH_BYTES);
    }

    private static void write(ByteBuf out, MessageLite message) {
        int size = message.getSerializedSize();
        out.ensureWritable(size);
        CodedOutputStream target = CodedOutputStream.newInstance(out.nioBuffer(out.writerIndex(), size));
        try {
            message.writeTo(target);
            target.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("a message larger than it said", e);
        }
        target.checkNoSpaceLeft();
        out.writerIndex(out.writerIndex() + size);
    }

    private static byte[] text(String text) {
        return (text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text).getBytes(StandardCharsets.UTF_8);
    }
}
