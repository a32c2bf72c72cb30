package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.TaggedFields;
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
 * <pre>
 *   tag 10000   storage.url, UTF-8
 *   tag 10001   cached bytes, then requests, failures and bytes of each {@link Method} (8 each, big-endian)
 *   tag 10002   time of the last metadata backup in milliseconds since 1970, 0 for none (8)
 *   tag 10003   why the last metadata backup failed, UTF-8
 *   tag 10004   the first unused directories that are kept, a line for each, UTF-8
 * </pre>
 *
 * @param requests the totals since the node started, or since the URL was set
 * @param cachedBytes bytes on the node's disks that are downloaded for consumers
 * @param backup empty on all nodes but the leader of the metadata quorum
 */
public record StorageCondition(String url, Map<Method, Requests> requests, long cachedBytes, Optional<Backup> backup) {

    private static final int URL_TAG = 10_000;
    private static final int NUMBERS_TAG = 10_001;
    private static final int BACKUP_TAG = 10_002;
    private static final int BACKUP_FAILURE_TAG = 10_003;
    private static final int KEPT_TAG = 10_004;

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

    public Requests of(Method method) {
        return requests.getOrDefault(method, Requests.NONE);
    }

    /** Reads a node's condition; empty when it has no remote storage, or is of an earlier release. */
    public static Optional<StorageCondition> in(DescribeLogDirsResponseData response) {
        TaggedFields fields = new TaggedFields(response.unknownTaggedFields());
        Optional<Backup> backup = fields.numbers(BACKUP_TAG, 1)
                .map(time -> new Backup(
                        time.get(),
                        fields.text(BACKUP_FAILURE_TAG),
                        fields.text(KEPT_TAG).orElse("").lines().toList()));
        return fields.text(URL_TAG)
                .flatMap(url -> fields.numbers(NUMBERS_TAG, 1 + 3 * Method.values().length)
                        .map(numbers -> read(url, numbers, backup)));
    }

    private static StorageCondition read(String url, LongBuffer numbers, Optional<Backup> backup) {
        long cachedBytes = numbers.get();
        Map<Method, Requests> requests = new EnumMap<>(Method.class);
        for (Method method : Method.values()) {
            requests.put(method, new Requests(numbers.get(), numbers.get(), numbers.get()));
        }
        return new StorageCondition(url, requests, cachedBytes, backup);
    }

    /** Adds the condition to a response, when its version has tagged fields. */
    public void addTo(DescribeLogDirsResponseData response, int version) {
        if (version < ReplicaCondition.FIRST_VERSION) {
            return;
        }
        TaggedFields fields = new TaggedFields(response.unknownTaggedFields());
        fields.add(URL_TAG, url);
        LongStream totals = Stream.of(Method.values())
                .map(this::of)
                .flatMapToLong(one -> LongStream.of(one.count(), one.failures(), one.bytes()));
        fields.add(
                NUMBERS_TAG,
                LongStream.concat(LongStream.of(cachedBytes), totals).toArray());
        backup.ifPresent(last -> {
            fields.add(BACKUP_TAG, last.atMs());
            last.failure().ifPresent(failure -> fields.add(BACKUP_FAILURE_TAG, failure));
            if (!last.kept().isEmpty()) {
                fields.add(KEPT_TAG, String.join("\n", last.kept()));
            }
        });
    }
}
