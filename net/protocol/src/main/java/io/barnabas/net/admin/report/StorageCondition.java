package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.common.text.CatchUp;
import java.nio.LongBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/**
 * One node's use of the remote storage, which a DescribeLogDirs response carries in tagged fields of its own. A node without
 * {@code storage.url} sends none.
 *
 * @param requests the totals since the node started, or since the URL was set
 * @param cachedBytes bytes on the node's disks that are downloaded for consumers
 * @param backup empty on all nodes but the leader of the metadata quorum
 * @param unseen empty unless replicas on the node keep records because it cannot see their uploads
 * @param catchUp the bytes that wait in the partitions whose uploads are late
 */
public record StorageCondition(
        String url,
        Map<Method, Requests> requests,
        long cachedBytes,
        Optional<Backup> backup,
        Optional<Unseen> unseen,
        CatchUp.Trend catchUp) {

    /** The kinds of request, as S3 prices them. */
    public enum Method {
        PUT,
        GET,
        LIST,
        DELETE;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The totals of one kind of request; {@code count} includes the failures. */
    public record Requests(long count, long failures, long bytes) {
        public static final Requests NONE = new Requests(0, 0, 0);

        public Requests plus(Requests other) {
            return new Requests(count + other.count, failures + other.failures, bytes + other.bytes);
        }
    }

    /**
     * The backup of the metadata.
     *
     * @param atMs when the last one succeeded; 0 when none has under this leader
     * @param failure why the last attempt failed; empty when it did not
     * @param kept the first directories that no topic uses, and that may have the last copy of records
     */
    public record Backup(long atMs, Optional<String> failure, List<String> kept) {
        public static final int MAX_KEPT = 5;
    }

    /**
     * The uploads that a node cannot see.
     *
     * @param partitions the names of the first few partitions, as a phrase
     * @param cause the failure of the first
     */
    public record Unseen(String partitions, String cause) {}

    public Requests of(Method method) {
        return requests.getOrDefault(method, Requests.NONE);
    }

    /** Reads a node's condition; empty when it has no remote storage, or is of an earlier release. */
    public static Optional<StorageCondition> in(DescribeLogDirsResponseData response) {
        Optional<Backup> backup = Tags.BACKUP_TIME
                .numbers(response, 1)
                .map(time -> new Backup(
                        time.get(),
                        Tags.BACKUP_FAILURE.text(response),
                        Tags.KEPT_DIRECTORIES.text(response).orElse("").lines().toList()));
        Optional<Unseen> unseen = Tags.UNSEEN_PARTITIONS
                .text(response)
                .map(partitions ->
                        new Unseen(partitions, Tags.UNSEEN_CAUSE.text(response).orElse("")));
        CatchUp.Trend catchUp = Tags.UPLOAD_BACKLOG
                .numbers(response, 3)
                .map(numbers -> new CatchUp.Trend(numbers.get(), numbers.get(), numbers.get()))
                .orElse(CatchUp.Trend.NONE);
        return Tags.STORAGE_URL
                .text(response)
                .flatMap(url -> Tags.STORAGE_NUMBERS
                        .numbers(response, 1 + 3 * Method.values().length)
                        .map(numbers -> read(url, numbers, backup, unseen, catchUp)));
    }

    private static StorageCondition read(
            String url, LongBuffer numbers, Optional<Backup> backup, Optional<Unseen> unseen, CatchUp.Trend catchUp) {
        long cachedBytes = numbers.get();
        Map<Method, Requests> requests = new EnumMap<>(Method.class);
        for (Method method : Method.values()) {
            requests.put(method, new Requests(numbers.get(), numbers.get(), numbers.get()));
        }
        return new StorageCondition(url, requests, cachedBytes, backup, unseen, catchUp);
    }

    /** Adds the condition to a response, when its version has tagged fields. */
    public void addTo(DescribeLogDirsResponseData response, int version) {
        if (version < ReplicaCondition.FIRST_VERSION) {
            return;
        }
        Tags.STORAGE_URL.put(response, url);
        LongStream totals = Stream.of(Method.values())
                .map(this::of)
                .flatMapToLong(one -> LongStream.of(one.count(), one.failures(), one.bytes()));
        Tags.STORAGE_NUMBERS.put(
                response, LongStream.concat(LongStream.of(cachedBytes), totals).toArray());
        if (catchUp.gap() > 0) {
            Tags.UPLOAD_BACKLOG.put(response, catchUp.gap(), catchUp.gained(), catchUp.elapsedMs());
        }
        unseen.ifPresent(uploads -> {
            Tags.UNSEEN_PARTITIONS.put(response, uploads.partitions());
            Tags.UNSEEN_CAUSE.put(response, uploads.cause());
        });
        backup.ifPresent(last -> {
            Tags.BACKUP_TIME.put(response, last.atMs());
            last.failure().ifPresent(failure -> Tags.BACKUP_FAILURE.put(response, failure));
            if (!last.kept().isEmpty()) {
                Tags.KEPT_DIRECTORIES.put(response, String.join("\n", last.kept()));
            }
        });
    }
}
