package io.barnabas.net.feature.copy.mirror;

import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * A fetch that leaves out the epoch of the last batch for a source that does not know this field, such as Kafka before 2.7.
 * Only the comparison of the last records then detects a divergence.
 */
final class CompatibleFetch extends AbstractRequest.Builder<FetchRequest> {
    private static final short FIRST_VERSION_WITH_LAST_EPOCH = 12;

    private final FetchRequest.Builder fetch;

    CompatibleFetch(FetchRequest.Builder fetch) {
        super(fetch.apiKey(), fetch.oldestAllowedVersion(), fetch.latestAllowedVersion());
        this.fetch = fetch;
    }

    @Override
    public FetchRequest build(short version) {
        FetchRequest request = fetch.build(version);
        if (version < FIRST_VERSION_WITH_LAST_EPOCH) {
            request.data().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .forEach(partition -> partition.setLastFetchedEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH));
        }
        return request;
    }
}
