package io.barnabas.net.feature.tier;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.OwnershipOrders;
import io.barnabas.net.broker.objectstore.SharedStoreCheck;
import io.barnabas.net.broker.security.access.AccessControl;

/**
 * The reports on tiered storage, and the requests about its ownership.
 *
 * @param byPartition whether each partition has metrics of its own
 */
public record TierFeature(Broker broker, ClusterStorage storage, AccessControl control, boolean byPartition)
        implements Feature {

    @Override
    public void register(Extensions node) {
        StorageConditions conditions = new StorageConditions(broker.quorum(), storage, broker.partitions());
        node.logDirs().add((response, version, _) -> conditions.now().ifPresent(now -> now.addTo(response, version)));
        node.addPage(StoragePage.PATH, new StoragePage(broker, conditions, control));
        node.addMetrics(() -> StorageMetrics.of(broker.partitions(), conditions.now(), byPartition));
        node.addFindings(_ -> OwnershipFindings.of(broker.image()));
        OwnershipOrders orders = new OwnershipOrders(storage);
        node.admin().serve(AdminApis.STORAGE_STATUS, AdminHandler.blocking(_ -> orders.status()));
        node.admin().serve(AdminApis.STORAGE_ORDER, AdminHandler.blocking(orders::order));
        node.admin()
                .serve(
                        AdminApis.FIND_STORE_TOKEN,
                        AdminHandler.blocking(token -> SharedStoreCheck.find(token, broker.nodeId())));
    }
}
