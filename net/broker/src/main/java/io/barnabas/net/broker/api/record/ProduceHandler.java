package io.barnabas.net.broker.api.record;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.DropConnectionException;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Produce: appends one batch to each partition named, and answers when the requested {@code acks} are reached. */
public final class ProduceHandler implements ApiHandler<ProduceRequestData, ProduceResponseData> {

    private static final long NO_OFFSET = -1;
    /** The first version whose responses name the new leader (KIP-951). */
    private static final int FIRST_VERSION_WITH_LEADERS = 10;

    /** The first version of clients that know TRANSACTION_ABORTABLE. */
    private static final int FIRST_VERSION_WITH_ABORTABLE = 11;

    /** The first version in which a producer's first batch adds the partition to its transaction (KIP-890). */
    private static final int FIRST_VERSION_THAT_ADDS_PARTITIONS = 12;

    private static final long NO_APPEND_TIME = -1;

    /** The objects that wait for a batch's outcome, here and in its replica. They outweigh a small batch many times. */
    private static final int BATCH_OVERHEAD = 1_500;

    /** The objects of a request that waits for batches. */
    private static final int REQUEST_OVERHEAD = 2_000;

    private final Broker broker;
    private final AppendPolicy appendPolicy;
    private final Partitions partitions;
    private final TransactionVerifier transactions;
    private final TurnedAwayBatches turnedAway = new TurnedAwayBatches(System::nanoTime);

    public ProduceHandler(Broker broker, AppendPolicy appendPolicy) {
        this.appendPolicy = appendPolicy;
        this.broker = broker;
        this.partitions = new Partitions(broker);
        this.transactions = new TransactionVerifier(broker.transactions());
    }

    @Override
    public CompletionStage<ProduceResponseData> handle(RequestContext context, ProduceRequestData request) {
        ProduceResponseData response = new ProduceResponseData();
        PendingProduce pending = new PendingProduce(request.timeoutMs());
        for (TopicProduceData topic : request.topicData()) {
            TopicProduceResponse answers =
                    new HashFloodSafe.ProducedTopic().setName(topic.name()).setTopicId(topic.topicId());
            response.responses().add(answers);
            for (PartitionProduceData data : topic.partitionData()) {
                PartitionProduceResponse answer = new PartitionProduceResponse()
                        .setIndex(data.index())
                        .setBaseOffset(NO_OFFSET)
                        .setLogStartOffset(NO_OFFSET);
                answers.partitionResponses().add(answer);
                take(new Incoming(context, request, topic, data, header(data), answer, pending));
            }
        }
        CompletableFuture<Void> appended = pending.whenAnswered(context.eventLoop());
        // With acks=0 there is no response, but the request counts as under way until its batches are written. That
        // slows down a producer that sends faster than the disk can write.
        return request.acks() == 0
                ? appended.thenApply(done -> silence(response))
                : appended.thenApply(done -> withEndpoints(context, response));
    }

    /** Returns the first batch's header; empty when there are not enough bytes for one. */
    private static Optional<BatchHeader> header(PartitionProduceData data) {
        return data.records() instanceof MemoryRecords records && records.sizeInBytes() >= BatchHeader.SIZE
                ? Optional.of(
                        BatchHeader.parse(records.buffer(), records.buffer().position()))
                : Optional.empty();
    }

    private static TurnedAwayBatches.Writer writer(
            TopicProduceData topic, PartitionProduceData data, BatchHeader header) {
        return new TurnedAwayBatches.Writer(
                topic.topicId(), topic.name(), data.index(), header.producerId(), header.producerEpoch());
    }

    /**
     * Remembers whether the batch was accepted or has to be sent again. Runs before the partition looks at the producer's
     * next batch.
     */
    private void remember(TurnedAwayBatches.Writer writer, BatchHeader sent, PartitionProduceResponse answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE) {
            turnedAway.taken(writer, sent.lastSequence());
        } else if (error.exception() instanceof RetriableException) {
            turnedAway.add(writer, sent.baseSequence());
        }
    }

    /**
     * Fails the request if a batch has failed: with acks=0 only the end of the connection tells a client that its metadata
     * may be old.
     */
    private static @Nullable ProduceResponseData silence(ProduceResponseData response) {
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() != Errors.NONE.code()) {
                    throw new DropConnectionException("a batch for " + topic.name() + "-" + partition.index()
                            + " sent with acks=0 failed with " + Errors.forCode(partition.errorCode()));
                }
            }
        }
        return null;
    }

    /** The records of a request for one partition, and the place for their answer. */
    private record Incoming(
            RequestContext context,
            ProduceRequestData request,
            TopicProduceData topic,
            PartitionProduceData data,
            Optional<BatchHeader> header,
            PartitionProduceResponse answer,
            PendingProduce pending) {

        ByteBuffer bytes() {
            return ((MemoryRecords) data.records()).buffer();
        }

        Acks acks() {
            return request.acks() == -1 ? Acks.MAJORITY : Acks.LEADER;
        }
    }

    /** Hands batches to a replica, which holds on to the memory until it has written them. */
    private interface Submission {
        CompletableFuture<AppendOutcome> submit(ProducerContext producer, HeldMemory held);
    }

    /** Checks the request, and finds the partition's leader. */
    private void take(Incoming in) {
        if (in.request().acks() < -1 || in.request().acks() > 1) {
            refuse(in, Errors.INVALID_REQUIRED_ACKS, "acks must be 0, 1 or -1 (all)");
            return;
        }
        if (!(in.data().records() instanceof MemoryRecords records) || records.sizeInBytes() == 0) {
            refuse(in, Errors.INVALID_RECORD, "a partition without a batch");
            return;
        }
        switch (partitions.leader(
                in.context().access(),
                Operation.WRITE,
                in.topic().topicId(),
                in.topic().name(),
                in.data().index(),
                -1)) {
            case Partitions.Lookup.Not not -> {
                hint(in.context(), in.answer(), not.leader());
                refuse(in, not.error(), null);
            }
            case Partitions.Lookup.View _ -> refuse(in, Errors.INVALID_TOPIC_EXCEPTION, OffsetsTopic.READ_ONLY);
            case Partitions.Lookup.Led led -> admit(in, led);
        }
    }

    /** Asks the policy how the topic takes the bytes. */
    private void admit(Incoming in, Partitions.Lookup.Led led) {
        switch (appendPolicy.decide(in.context(), led.topic(), led.replica(), in.bytes())) {
            case AppendPolicy.Refuse refusal -> refuse(in, refusal.error(), refusal.message());
            case AppendPolicy.Append _, AppendPolicy.Copy _
            when lacksTransactionalId(in) ->
                refuse(in, Errors.INVALID_TXN_STATE, "a transactional batch without a transactional id");
            case AppendPolicy.Append(RecordValidator validator) ->
                append(
                        in,
                        led,
                        in.header().map(BatchHeader::recordCount).orElse(0),
                        (producer, held) -> led.replica()
                                .append(in.bytes(), in.acks(), producer, validator, held.another()::giveBack));
            case AppendPolicy.Copy(List<ByteBuffer> batches) ->
                append(
                        in,
                        led,
                        batches.stream().mapToInt(ProduceHandler::recordCount).sum(),
                        (_, held) -> copy(led, batches, in.acks(), held));
        }
    }

    private static boolean lacksTransactionalId(Incoming in) {
        return in.request().transactionalId() == null
                && in.header().filter(BatchHeader::isTransactional).isPresent();
    }

    /** Submits the batches, and fills in the answer when they have an outcome. */
    private void append(Incoming in, Partitions.Lookup.Led led, int count, Submission submission) {
        TopicTraffic.Counts counts = broker.traffic().of(led.topic().name());
        int bytes = in.bytes().remaining();
        SentBatch idempotent = in.header()
                .filter(BatchHeader::isIdempotent)
                .map(sent -> sentBatch(in, led, sent))
                .orElse(null);
        int overhead = BATCH_OVERHEAD + (in.pending().isEmpty() ? REQUEST_OVERHEAD : 0);
        PendingProduce.Append append = in.pending().add(led.replica(), outcome -> {
            if (outcome instanceof AppendOutcome.Appended) {
                counts.written(bytes, count);
                in.context().client().written(led.replica().partitionId(), bytes);
                broker.traffic().partitions().written(led.replica().partitionId(), bytes, count);
            } else if (outcome instanceof AppendOutcome.Refused refused) {
                counts.refused();
                broker.traffic().failing().refused(led.replica(), refused);
            }
            fill(in.context(), led, in.answer(), outcome, in.pending());
            countError(in);
            if (idempotent != null) {
                remember(idempotent.writer(), idempotent.header(), in.answer());
            }
        });
        // The client may have its response, and the request may be over, before the last append attempt is made.
        HeldMemory held = in.context().memory().another();
        held.add(overhead);
        Callbacks.whenComplete(
                submission.submit(idempotent == null ? ProducerContext.NONE : idempotent, held), (outcome, error) -> {
                    held.giveBack();
                    append.end(
                            error == null ? outcome : broker.traffic().failing().failed(led.replica(), error));
                });
    }

    private SentBatch sentBatch(Incoming in, Partitions.Lookup.Led led, BatchHeader sent) {
        return new SentBatch(
                transactions,
                turnedAway,
                writer(in.topic(), in.data(), sent),
                sent,
                new TransactionPartition(led.topic().id(), led.replica().partition()),
                in.request().transactionalId(),
                in.context().apiVersion() < FIRST_VERSION_THAT_ADDS_PARTITIONS,
                in.answer(),
                in.context().eventLoop());
    }

    private static int recordCount(ByteBuffer batch) {
        return batch.remaining() < BatchHeader.SIZE
                ? 0
                : BatchHeader.parse(batch, batch.position()).recordCount();
    }

    /**
     * Appends batches that were copied from another cluster's log, several at a time: each names its offset, so that none
     * can be skipped. Returns the outcome of the last batch, or the first refusal.
     */
    private static CompletableFuture<AppendOutcome> copy(
            Partitions.Lookup.Led led, List<ByteBuffer> batches, Acks acks, HeldMemory held) {
        held.add((batches.size() - 1L) * BATCH_OVERHEAD);
        return batches.stream()
                .map(batch -> led.replica().append(batch, acks, ProducerContext.NONE, held.another()::giveBack))
                .reduce((all, next) -> all.thenCombine(
                        next, (before, last) -> before instanceof AppendOutcome.Refused ? before : last))
                .orElseThrow();
    }

    private void countError(Incoming in) {
        short code = in.answer().errorCode();
        if (code != Errors.NONE.code() && ClientActivity.isRejection(Errors.forCode(code))) {
            Optional<TopicInfo> topic = Optional.ofNullable(in.topic().name())
                    .flatMap(broker.image()::topic)
                    .or(() -> broker.image().topic(TopicIds.toJava(in.topic().topicId())));
            int partition = in.data().index();
            in.context()
                    .client()
                    .rejected(
                            "a batch for "
                                    + topic.map(TopicInfo::name)
                                            .orElse(in.topic().name()) + ":" + partition,
                            topic.filter(known -> known.partition(partition).isPresent())
                                    .map(known -> PartitionIds.of(known.id(), partition)),
                            Errors.forCode(code),
                            in.answer().errorMessage());
        }
    }

    private void refuse(Incoming in, Errors error, @Nullable String message) {
        in.answer().setErrorCode(error.code()).setErrorMessage(message);
        countError(in);
        in.header()
                .filter(BatchHeader::isIdempotent)
                .ifPresent(sent -> remember(writer(in.topic(), in.data(), sent), sent, in.answer()));
    }

    /**
     * Returns the time that the leader gave a stored batch, for a producer that has sent it again. There is none when the batch
     * has the producer's time, or cannot be read any more.
     */
    private static long appendTimeMs(ReadOutcome stored, long baseOffset) {
        if (!(stored instanceof ReadOutcome.Records read)) {
            return NO_APPEND_TIME;
        }
        try {
            return read.records().headers().stream()
                    .filter(batch -> batch.baseOffset() == baseOffset && batch.hasLogAppendTime())
                    .mapToLong(BatchHeader::maxTimestamp)
                    .findFirst()
                    .orElse(NO_APPEND_TIME);
        } catch (IOException e) {
            return NO_APPEND_TIME;
        } finally {
            read.records().release();
        }
    }

    private void fill(
            RequestContext context,
            Partitions.Lookup.Led led,
            PartitionProduceResponse answer,
            AppendOutcome outcome,
            PendingProduce pending) {
        switch (outcome) {
            case AppendOutcome.Appended appended ->
                answer.setBaseOffset(appended.baseOffset())
                        .setLogStartOffset(appended.logStartOffset())
                        .setLogAppendTimeMs(appended.logAppendTimeMs());
            case AppendOutcome.Duplicate twin -> {
                answer.setBaseOffset(twin.baseOffset()).setLogStartOffset(twin.logStartOffset());
                pending.alsoAwait(led.replica()
                        .readAsync(twin.baseOffset(), 1, true, IsolationLevel.READ_UNCOMMITTED)
                        .thenAccept(stored -> answer.setLogAppendTimeMs(appendTimeMs(stored, twin.baseOffset()))));
            }
            case AppendOutcome.Refused refused -> {
                Errors error = errorOf(context, refused.reason());
                answer.setErrorCode(error.code()).setErrorMessage(RefusalMessage.of(refused, context.access()));
                refused.records()
                        .forEach(fault -> answer.recordErrors()
                                .add(new BatchIndexAndErrorMessage()
                                        .setBatchIndex(fault.index())
                                        .setBatchIndexErrorMessage(fault.message())));
                if (error == Errors.NOT_LEADER_OR_FOLLOWER) {
                    hint(
                            context,
                            answer,
                            broker.leaderOf(led.topic().id(), led.replica().partition()));
                }
            }
        }
    }

    /**
     * Returns the error code for a refused append. Clients from before KIP-890 do not know that a transaction can be aborted
     * after an error.
     */
    private static Errors errorOf(RequestContext context, AppendRefusal reason) {
        Errors error = KafkaErrors.of(reason);
        return error == Errors.TRANSACTION_ABORTABLE && context.apiVersion() < FIRST_VERSION_WITH_ABORTABLE
                ? Errors.INVALID_TXN_STATE
                : error;
    }

    private static void hint(RequestContext context, PartitionProduceResponse answer, Leadership leader) {
        if (context.apiVersion() >= FIRST_VERSION_WITH_LEADERS && leader.leader() >= 0) {
            answer.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(leader.leader()).setLeaderEpoch(leader.epoch()));
        }
    }

    private ProduceResponseData withEndpoints(RequestContext context, ProduceResponseData response) {
        if (context.apiVersion() < FIRST_VERSION_WITH_LEADERS) {
            return response;
        }
        response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> partition.currentLeader().leaderId())
                .filter(leader -> leader >= 0)
                .distinct()
                .flatMap(leader -> broker.image().node(leader).stream())
                .forEach(node -> NodeEndpoints.of(node, context.listener())
                        .ifPresent(endpoint -> response.nodeEndpoints().add(endpoint(node, endpoint))));
        return response;
    }

    private static NodeEndpoint endpoint(NodeInfo node, Endpoint endpoint) {
        return new NodeEndpoint()
                .setNodeId(node.id())
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setRack(node.rack().orElse(null));
    }
}
