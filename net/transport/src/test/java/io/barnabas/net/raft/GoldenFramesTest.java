package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.frame.FrameReader;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.barnabas.seeds.GoldenBytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.exceptions.StaleReadException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Nodes of neighbouring releases greet and understand each other, so frames stay as they were released. */
class GoldenFramesTest {

    private static final ByteBufAllocator HEAP = ByteBufAllocator.DEFAULT;
    private static final Hello HELLO =
            new Hello(Hello.VERSION, "cluster", "1", "2", ServerKind.PARTITIONS, ChannelKind.CONTROL);
    private static final ByteString GROUP = ByteString.copyFromUtf8("0123456789abcdef");

    private static final AppendEntriesRequestProto APPEND = AppendEntriesRequestProto.newBuilder()
            .setServerRequest(RaftRpcRequestProto.newBuilder()
                    .setRequestorId(ByteString.copyFromUtf8("1"))
                    .setReplyId(ByteString.copyFromUtf8("2"))
                    .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP))
                    .setCallId(3))
            .setLeaderTerm(7)
            .setPreviousLog(TermIndexProto.newBuilder().setTerm(6).setIndex(98))
            .addEntries(LogEntryProto.newBuilder()
                    .setTerm(7)
                    .setIndex(99)
                    .setStateMachineLogEntry(
                            StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("command"))))
            .setLeaderCommit(97)
            .addCommitInfos(CommitInfoProto.newBuilder()
                    .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("1")))
                    .setCommitIndex(97))
            .build();
    private static final AppendEntriesReplyProto REPLY = AppendEntriesReplyProto.newBuilder()
            .setServerReply(RaftRpcReplyProto.newBuilder()
                    .setRequestorId(ByteString.copyFromUtf8("1"))
                    .setReplyId(ByteString.copyFromUtf8("2"))
                    .setCallId(3)
                    .setSuccess(true))
            .setTerm(7)
            .setNextIndex(100)
            .setMatchIndex(99)
            .build();

    /** Reads a frame's body. */
    @FunctionalInterface
    private interface Body {
        Object read(Frame frame) throws GarbageException;
    }

    private final List<GoldenBytes.Sample> samples = new ArrayList<>();

    private void add(String name, Object value, ByteBuf frame, Body body) {
        byte[] written = bytes(frame);
        samples.add(new GoldenBytes.Sample(name, value, written, bytes -> {
            Frame read = new Frame(arrived(bytes));
            return List.of(read.type(), body.read(read), read.hasMore());
        }));
    }

    private static byte[] bytes(ByteBuf frame) {
        try {
            return ByteBufUtil.getBytes(frame);
        } finally {
            frame.release();
        }
    }

    private static ArrivedFrame arrived(byte[] bytes) {
        int most = 1 << 20;
        EmbeddedChannel channel = new EmbeddedChannel(new FrameReader(new FrameMemory("golden", 1, most), most));
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        return channel.readInbound();
    }

    private static List<Object> whole(FrameType type, Object... values) {
        return List.of(type, List.of(values), false);
    }

    @Test
    void framesAreAsReleased() throws Exception {
        add("Hello", List.of(FrameType.HELLO, HELLO, false), Frames.hello(HEAP, HELLO), Hello::read);
        for (ServerKind server : ServerKind.values()) {
            for (ChannelKind kind : ChannelKind.values()) {
                Hello hello = new Hello(Hello.VERSION, "", "", "", server, kind);
                add(
                        "Hello." + server + "." + kind,
                        List.of(FrameType.HELLO, hello, false),
                        Frames.hello(HEAP, hello),
                        Hello::read);
            }
        }
        Hello ofLane = new Hello(Hello.VERSION, "", "", "", ServerKind.PARTITIONS, ChannelKind.DATA, 2);
        add("Hello.lane", List.of(FrameType.HELLO, ofLane, false), Frames.hello(HEAP, ofLane), Hello::read);
        add("Welcome", whole(FrameType.WELCOME), Frames.welcome(HEAP, Welcome.EMPTY), frame -> List.of());
        Hello announcing = new Hello(
                Hello.VERSION,
                "",
                "",
                "",
                ServerKind.METADATA,
                ChannelKind.CONTROL,
                Hello.NO_LANE,
                Map.of(Hello.ADDRESS, "one:9192", Hello.PROCESS, "process"));
        add("Hello.fields", List.of(FrameType.HELLO, announcing, false), Frames.hello(HEAP, announcing), Hello::read);
        Welcome welcome = new Welcome("two:9192", "process", Map.of("3", "three:9192"));
        add(
                "Welcome.members",
                List.of(FrameType.WELCOME, welcome, false),
                Frames.welcome(HEAP, welcome),
                Welcome::read);
        Welcome ofLevel = Welcome.EMPTY.withLevel(11);
        add("Welcome.level", List.of(FrameType.WELCOME, ofLevel, false), Frames.welcome(HEAP, ofLevel), Welcome::read);
        add("Refused", whole(FrameType.REFUSED, "why"), Frames.refused(HEAP, "why"), frame -> List.of(text(frame)));
        add(
                "Append",
                whole(FrameType.APPEND, 5L, APPEND),
                Frames.append(HEAP, 5, APPEND),
                frame -> List.of(frame.number8(), append(frame)));
        add(
                "Heartbeats",
                whole(FrameType.HEARTBEATS, 5L, APPEND, 6L, APPEND),
                Frames.heartbeats(HEAP, List.of(new Frames.Heartbeat(5, APPEND), new Frames.Heartbeat(6, APPEND))),
                frame -> List.of(frame.number8(), append(frame), frame.number8(), append(frame)));
        List<Frames.AppendAnswer> answers =
                List.of(new Frames.AppendAnswer.Reply(5, REPLY), new Frames.AppendAnswer.Failed(6, 3, true, "why"));
        add(
                "AppendReplies",
                whole(FrameType.APPEND_REPLIES, answers.toArray()),
                Frames.replies(HEAP, answers),
                frame -> List.of(Frames.readReply(frame), Frames.readReply(frame)));
        for (CallMethod method : CallMethod.values()) {
            add(
                    "Call." + method,
                    whole(FrameType.CALL, 9L, method, APPEND),
                    Frames.call(HEAP, 9, method, APPEND),
                    frame -> List.of(
                            frame.number8(),
                            CallMethod.of(frame.number1()).orElseThrow(),
                            Frame.parse(AppendEntriesRequestProto.parser(), frame.rest(), false)));
        }
        add(
                "Answer",
                whole(FrameType.ANSWER, 9L, REPLY),
                Frames.answer(HEAP, 9, REPLY),
                frame -> List.of(frame.number8(), Frame.parse(AppendEntriesReplyProto.parser(), frame.rest(), false)));
        add(
                "Failure",
                whole(FrameType.FAILURE, 9L, StaleReadException.class.getName(), "why"),
                Frames.failure(HEAP, 9, new StaleReadException("why")),
                frame -> List.of(frame.number8(), Frame.text(frame.part()), text(frame)));
        add(
                "Replicas",
                whole(FrameType.REPLICAS, "message and records"),
                Frames.replicas(HEAP, List.of(utf8("message "), utf8("and records"))),
                frame -> List.of(text(frame)));
        add(
                "Question",
                whole(FrameType.QUESTION, 9L, "question"),
                Frames.question(HEAP, 9, utf8("question")),
                frame -> List.of(frame.number8(), text(frame)));
        add(
                "Probe",
                whole(FrameType.PROBE, 9L, "probe"),
                Frames.probe(HEAP, 9, utf8("probe")),
                frame -> List.of(frame.number8(), text(frame)));
        GoldenBytes.hold(getClass(), "frames.txt", samples);
        assertThat(samples.stream().map(sample -> sample.written()[4]).distinct())
                .as("frames of all types")
                .hasSize(FrameType.values().length);
    }

    @Test
    void aHelloWithFieldsOfANewerReleaseIsUnderstood() throws Exception {
        byte[] hello = bytes(Frames.hello(HEAP, HELLO));
        byte[] longer = Arrays.copyOf(hello, hello.length + 7);
        longer[3] = (byte) (longer[3] + 7);
        assertThat(Hello.read(new Frame(arrived(longer)))).isEqualTo(HELLO);
    }

    private static AppendEntriesRequestProto append(Frame frame) throws GarbageException {
        return Frame.parse(AppendEntriesRequestProto.parser(), frame.part(), false);
    }

    private static String text(Frame frame) throws GarbageException {
        return Frame.text(frame.rest());
    }

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
