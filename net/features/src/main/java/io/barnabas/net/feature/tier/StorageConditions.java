package io.barnabas.net.feature.tier;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.broker.objectstore.BackupStatus;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.Usage;
import io.barnabas.net.common.text.Words;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The source of this node's {@link StorageCondition}, which it takes from the store's counters, the download cache and the backup. */
record StorageConditions(MetadataQuorum quorum, ClusterStorage storage, PartitionHost host, UploadBacklog backlog) {

    public Optional<StorageCondition> now() {
        return StorageLayout.url(quorum.image())
                .flatMap(url -> storage.usage()
                        .map(usage -> new StorageCondition(
                                url,
                                requests(usage),
                                host.cachedRemoteBytes(),
                                storage.backup().map(StorageConditions::backup),
                                unseen(),
                                backlog.trend())));
    }

    private Optional<StorageCondition.Unseen> unseen() {
        SortedMap<String, String> causes = new TreeMap<>();
        for (PartitionReplica replica : host.replicas()) {
            replica.unseenUploads().ifPresent(cause -> causes.put(replica.topic() + ":" + replica.partition(), cause));
        }
        return Optional.ofNullable(causes.firstEntry())
                .map(first -> new StorageCondition.Unseen(Words.some(List.copyOf(causes.keySet())), first.getValue()));
    }

    private static StorageCondition.Backup backup(BackupStatus status) {
        return new StorageCondition.Backup(
                status.writtenMs().orElse(0),
                status.failure(),
                status.kept().stream().limit(StorageCondition.Backup.MAX_KEPT).toList());
    }

    private static Map<Method, Requests> requests(Usage usage) {
        Map<Method, Requests> requests = new EnumMap<>(Method.class);
        usage.calls()
                .forEach((call, count) -> requests.merge(
                        method(call), new Requests(count.requests(), count.failures(), count.bytes()), Requests::plus));
        return requests;
    }

    private static Method method(Usage.Call call) {
        return switch (call) {
            case PUT, REPLACE -> Method.PUT;
            case GET, READ -> Method.GET;
            case LIST -> Method.LIST;
            case DELETE -> Method.DELETE;
        };
    }
}
