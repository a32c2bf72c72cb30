package io.barnabas.net.feature.share.page;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.share.Redrive;
import io.barnabas.net.admin.message.share.Redrive.Letter;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.admin.message.share.RedriveProgress;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.UserQuotas;
import io.barnabas.net.broker.recordio.OutgoingBatch;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.security.QuotaKey;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Reads and writes for a redrive that an HTTP request has started, with the permissions and quotas of its user. */
record HttpRedrive(
        PeerAccess broker, UserQuotas quotas, PageRequest request, Access access, String group, DeadLetterQueue queue)
        implements Redrive.Cluster<RefusedException> {

    @Override
    public Set<TopicPartition> groupPartitions() throws RefusedException {
        try {
            return QueuePage.topics(new Questions(broker), request, group).stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .map(partition -> new TopicPartition(topic.topicName(), partition.partitionIndex())))
                    .collect(Collectors.toSet());
        } catch (InterruptedException e) {
            throw stopping();
        }
    }

    @Override
    public Optional<SimpleRecord> original(TopicPartition source, long offset)
            throws RefusedException, Redrive.TooLargeException {
        require(Operation.READ, "read", source);
        try {
            return queue.original(topic(source), source.partition(), offset);
        } catch (IOException e) {
            throw new RefusedException(503, Causes.message(e));
        }
    }

    @Override
    public void requirePermissions(Collection<TopicPartition> destinations) throws RefusedException {
        for (TopicPartition destination : destinations) {
            require(Operation.WRITE, "write to", destination);
        }
    }

    @Override
    public RedriveBatch.Outcome writeOnce(List<List<Letter>> batches) throws RefusedException {
        RedriveBatch batch = RedriveBatch.of(
                group,
                queue.topicName(),
                batches,
                letters -> OutgoingBatch.compressed(letters.stream()
                                .map(letter -> stamped(letter.record()))
                                .toList())
                        .buffer());
        try {
            quotas.throttle(
                    request,
                    QuotaKey.CONSUMED,
                    DefaultRecordBatch.sizeInBytes(batches.stream()
                            .flatMap(List::stream)
                            .map(Letter::record)
                            .toList()));
            quotas.throttle(
                    request,
                    QuotaKey.PRODUCED,
                    batch.all().stream()
                            .mapToInt(one -> one.records().remaining())
                            .sum());
            return AdminApis.REDRIVE.answerIn(new Questions(broker)
                    .askCoordinator(
                            request,
                            RedriveProgress.groupOf(group),
                            AdminApis.REDRIVE.carrier().version(),
                            AdminApis.REDRIVE.request(batch)));
        } catch (AdminException e) {

            throw new RefusedException(e.status(), e.reason());
        } catch (InterruptedException e) {
            throw stopping();
        }
    }

    private SimpleRecord stamped(SimpleRecord record) {
        return new SimpleRecord(broker.nowMs(), record.key(), record.value(), record.headers());
    }

    @Override
    public RedriveProgress progress(int partition) {
        return queue.progress(partition);
    }

    private void require(Operation operation, String verb, TopicPartition partition) throws RefusedException {
        if (!access.allowsTopic(operation, partition.topic())) {
            throw new RefusedException(
                    403, request.principal() + " may not " + verb + " topic '" + partition.topic() + "'");
        }
    }

    private TopicInfo topic(TopicPartition partition) throws RefusedException {
        return broker.image()
                .topic(partition.topic())
                .orElseThrow(() -> new RefusedException(409, "there is no topic '" + partition.topic() + "'"));
    }

    private static RefusedException stopping() {
        Thread.currentThread().interrupt();
        return new RefusedException(503, "the node is stopping");
    }
}
