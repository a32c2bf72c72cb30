package io.barnabas.net.feature.tier;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.common.security.access.AccessControl;

/**
 * The reports on tiered storage.
 *
 * @param byPartition whether each partition has metrics of its own
 */
public record TierFeature(Broker broker, ClusterStorage storage, AccessControl control, boolean byPartition)
        implements Feature {

    @Override
    public void register(Extensions node) {
        StorageConditions conditions = new StorageConditions(broker.quorum(), storage, broker.partitions());
        node.logDirs().add((response, version) -> conditions.now().ifPresent(now -> now.addTo(response, version)));
        node.addPage(StoragePage.PATH, new StoragePage(broker, conditions, control));
        node.addMetrics(() -> StorageMetrics.of(broker, conditions.now(), byPartition));
    }
}
