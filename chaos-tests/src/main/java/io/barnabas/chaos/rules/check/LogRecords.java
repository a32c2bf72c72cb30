package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Observer;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Records;
import io.barnabas.chaos.rules.history.Result;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that were sent, acknowledged and read in a run. All checkers of records share this state.
 *
 * <p>It takes about 48 bytes per send and 16 per offset, so 64 per record (80 with acks=1), and one bit per record and
 * final reader: 2 GB for 30 million records.
 */
public final class LogRecords implements Observer {

    private final SentRecords sent = new SentRecords();
    private final Map<TopicPartition, PartitionRecords> partitions = new LinkedHashMap<>();
    private final Map<String, Event.TopicDeclared> topics = new LinkedHashMap<>();
    private final TransactionRecords transactions = new TransactionRecords(sent);
    private final QueueRecords queues = new QueueRecords();
    private final LongColumn invokedNs = new LongColumn();
    private final LongColumn acknowledgedNs = new LongColumn();
    private final LongColumn finallySeen = new LongColumn();
    private final LongColumn acknowledgedNowhere = new LongColumn();

    @Override
    public void declared(Event.TopicDeclared topic) {
        topics.put(topic.topic(), topic);
    }

    @Override
    public void noted(Event.Noted noted) {
        if (noted.fact() instanceof Fact.Position last) {
            transactions.isAt(new Call.Committed(last.group(), last.partition()), last.offset());
        }
    }

    @Override
    public void invoked(Event.Invocation invocation) {
        switch (invocation.call()) {
            case Call.Send send -> sent.add(send);
            case Call.EndTransaction end -> transactions.ends(invocation.operation(), end);
            case Call.Finish finish -> queues.finishes(invocation, finish);
            default -> {}
        }
    }

    @Override
    public void completed(Operation operation) {
        switch (operation.call()) {
            case Call.Send send -> ended(send, operation);
            case Call.Poll poll
            when operation.result() instanceof Result.Ok(Answer.Polled polled) ->
                polled(operation.client(), poll, polled);
            case Call.EndTransaction end -> transactions.ended(operation);
            case Call.PollCommitted poll
            when operation.result() instanceof Result.Ok(Answer.Polled polled) ->
                transactions.polled(operation.client(), poll, polled);
            case Call.Take take
            when operation.result() instanceof Result.Ok(Answer.Taken taken) -> queues.taken(operation, take, taken);
            case Call.Finish finish -> queues.finished(operation, finish);
            case Call.Committed question
            when operation.result() instanceof Result.Ok(Answer.CommittedOffset(long offset)) ->
                transactions.isAt(question, offset);
            default -> {}
        }
    }

    private void ended(Call.Send send, Operation operation) {
        int number = sent.find(send.value());
        switch (operation.result()) {
            case Result.Ok(Answer.Sent(long offset)) -> {
                sent.acknowledged(number);
                if (send.acks() == Call.Acks.LEADER) {
                    invokedNs.set(number, operation.invocation().timeNs());
                    acknowledgedNs.set(number, operation.completion().timeNs());
                }
                if (offset >= 0) {
                    partition(send.partition()).acknowledge(offset, number);
                } else {
                    acknowledgedNowhere.setBit(number);
                }
            }
            case Result.Failed failed -> sent.failed(number);
            default -> {}
        }
    }

    private void polled(int client, Call.Poll poll, Answer.Polled polled) {
        PartitionRecords partition = partition(poll.partition());
        boolean isFinal = poll.reading() == Call.Reading.FINAL;
        if (isFinal) {
            partition.finalReading(client, poll).took(polled);
        }
        Records records = polled.records();
        for (int i = 0; i < records.size(); i++) {
            long offset = records.offset(i);
            int send = partition.read(offset, records.value(i), records.timestamp(i));
            int acknowledged = partition.acknowledged().get(offset);
            if (isFinal && (acknowledged == 0 || acknowledged == send + 1)) {
                partition.finalReading(client, poll).saw(offset);
            }
            if (isFinal && send >= 0) {
                finallySeen.setBit(send);
            }
        }
    }

    /** Returns the known records of a partition, which may be none. */
    PartitionRecords partition(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, p -> {
            Event.TopicDeclared topic = topics.get(p.topic());
            return new PartitionRecords(p, sent, topic != null && topic.compacted(), topic != null && topic.trimmed());
        });
    }

    SentRecords sent() {
        return sent;
    }

    TransactionRecords transactions() {
        return transactions;
    }

    /** Returns all partitions with a record that was acknowledged or read. */
    Collection<PartitionRecords> partitions() {
        return partitions.values();
    }

    QueueRecords queues() {
        return queues;
    }

    /** Returns the invocation time of an acknowledged send with acks=1. */
    long invokedNs(int send) {
        return invokedNs.get(send);
    }

    /** Returns the acknowledgement time of a send with acks=1. */
    long acknowledgedNs(int send) {
        return acknowledgedNs.get(send);
    }

    /** Returns whether any final reader saw the record of a send. */
    boolean wasFinallySeen(int send) {
        return finallySeen.bit(send);
    }

    /** Returns whether a send was acknowledged without an offset. */
    boolean wasAcknowledgedNowhere(int send) {
        return acknowledgedNowhere.bit(send);
    }
}
