package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.MessageCodec.Envelope;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.LogPosition;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.FormerBatches;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.seeds.GoldenBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes of neighbouring releases run side by side, so what replicas tell each other stays as it was released. */
class GoldenMessagesTest {

    private static final UUID PARTITION = new UUID(0x0102030405060708L, 0x090A0B0C0D0E0F10L);
    private static final ReplicaId FROM = new ReplicaId(1, 21);
    private static final ReplicaId TO = new ReplicaId(2, 22);
    private static final LeaderHistory HISTORY =
            new LeaderHistory(List.of(new LeaderHistory.Start(3, 0), new LeaderHistory.Start(7, 1_000)));
    private static final List<Message> MESSAGES = List.of(
            new Message.VoteRequest(7, 8, true, new LogPosition(6, 99)),
            new Message.VoteResponse(7, 8, false, true, 9),
            new Message.BeginEpoch(7, 8, HISTORY, 50, true),
            new Message.Follow(7, 8, 50, 99, 98),
            new Message.Synced(7, 8, 50, 98),
            new Message.Records(7, 8, 90, 99, 50, 89),
            new Message.FindLeader(7, 8, true),
            new Message.SteppedDown(7, 8),
            new Message.StaleEpoch(7, 8),
            new Message.TimeoutNow(7, 8),
            new Message.Removed(7, 8, 70));

    @Test
    void messagesBetweenReplicasAreAsReleased() throws Exception {
        assertThat(MESSAGES.stream().<Class<?>>map(Message::getClass).toList())
                .containsExactlyInAnyOrder(Message.class.getPermittedSubclasses());
        List<GoldenBytes.Sample> samples = new ArrayList<>();
        for (Message message : MESSAGES) {
            samples.add(new GoldenBytes.Sample(
                    message.getClass().getSimpleName(),
                    new Envelope(PARTITION, FROM, TO, message, ByteBuffer.allocate(0)),
                    bytes(MessageCodec.encode(PARTITION, FROM, TO, message)),
                    bytes -> MessageCodec.decode(1, 2, ByteBuffer.wrap(bytes))));
        }
        samples.add(new GoldenBytes.Sample(
                "Beat",
                PARTITION,
                bytes(MessageCodec.beat(PARTITION)),
                bytes -> MessageCodec.processOf(ByteBuffer.wrap(bytes)).orElseThrow()));
        ByteBuffer one = ByteBuffer.wrap(new byte[] {1});
        ByteBuffer two = ByteBuffer.wrap(new byte[] {2, 2});
        samples.add(new GoldenBytes.Sample(
                "Round",
                List.of(one, two),
                bytes(LaneTest.joined(
                        List.of(MessageCodec.roundPrefix(true, 1), one, MessageCodec.roundPrefix(false, 2), two))),
                bytes -> MessageCodec.messagesOf(ByteBuffer.wrap(bytes))));
        ProducerEntry producer = new ProducerEntry(
                5, (short) 6, List.of(new ProducerEntry.Sent(0, 9, 80, 89)), 80, -1, 3, 1_234, FormerBatches.NONE);
        samples.add(new GoldenBytes.Sample(
                "ProducersOfBeginner",
                List.of(99L, 89L, producer),
                bytes(new ProducerSnapshot(99, 89, ProducerLedger.of(List.of(producer))).encode()),
                bytes -> {
                    ProducerSnapshot read = ProducerSnapshot.decode(ByteBuffer.wrap(bytes));
                    return List.of(
                            read.offset(),
                            read.highWatermark(),
                            read.producers().entries().iterator().next());
                }));
        GoldenBytes.hold(getClass(), "messages.txt", samples);
    }

    @Test
    void fieldsAndMessagesOfNewerReleasesArePassedOver() {
        for (Message message : MESSAGES) {
            byte[] bytes = bytes(MessageCodec.encode(PARTITION, FROM, TO, message));
            Envelope longer = MessageCodec.decode(1, 2, ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + 5)));
            assertThat(longer.message()).isEqualTo(message);
            // Behind these two stand batches and producers.
            boolean carriesMore = message instanceof Message.Records || message instanceof Message.BeginEpoch;
            assertThat(longer.rest().remaining()).as("%s", message).isEqualTo(carriesMore ? 5 : 0);
            assertThat(MessageCodec.knows(ByteBuffer.wrap(bytes))).isTrue();
        }
        assertThat(MessageCodec.knows(ByteBuffer.wrap(new byte[] {100, 1, 2}))).isFalse();
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Test
    void aSnapshotKeepsTheBatchesOfFormerLeaders() throws Exception {
        FormerBatches former = new FormerBatches(4, List.of(new ProducerEntry.Sent(0, 9, 10, 19)));
        ProducerEntry entry =
                new ProducerEntry(5, (short) 6, List.of(new ProducerEntry.Sent(70, 79, 80, 89)), -1, -1, 0, 1, former);
        ProducerSnapshot snapshot = new ProducerSnapshot(90, 90, ProducerLedger.of(List.of(entry)));
        assertThat(ProducerSnapshot.decode(snapshot.encode()).producers().entries())
                .containsExactly(entry);
    }

    @Test
    void aFollowerAcceptsAHistoryOfAnyLengthThatAFrameHolds() {
        LeaderHistory history = new LeaderHistory(IntStream.range(0, 200_000)
                .mapToObj(epoch -> new LeaderHistory.Start(epoch, epoch))
                .toList());
        Message sent = new Message.BeginEpoch(history.lastEpoch(), 1, history, 0, false);

        assertThat(MessageCodec.decode(1, 2, MessageCodec.encode(new UUID(1, 2), FROM, TO, sent))
                        .message())
                .isEqualTo(sent);
    }
}
