package io.barnabas.net.feature.tier;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.OwnershipOrders;
import io.barnabas.net.broker.objectstore.SharedStoreCheck;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.tasks.RunningTask;
import org.jspecify.annotations.Nullable;

/** The reports on tiered storage, and the requests about its ownership. */
public final class TierFeature implements Feature {

    private final Broker broker;
    private final ClusterStorage storage;
    private final AccessControl control;
    private final boolean byPartition;
    private final UploadBacklog backlog;
    private @Nullable RunningTask task;

    /**
     * Creates the feature.
     *
     * @param byPartition whether each partition has metrics of its own
     */
    public TierFeature(Broker broker, ClusterStorage storage, AccessControl control, boolean byPartition) {
        this.broker = broker;
        this.storage = storage;
        this.control = control;
        this.byPartition = byPartition;
        this.backlog = new UploadBacklog(broker.partitions());
    }

    @Override
    public void start() {
        task = broker.tasks()
                .start(
                        backlog.task()
                                .onlyWhile(
                                        () -> StorageLayout.url(broker.image()).isPresent()),
                        "upload-backlog");
    }

    @Override
    public void stop() {
        if (task != null) {
            var _ = task.stop();
        }
    }

    @Override
    public void register(Extensions node) {
        StorageConditions conditions = new StorageConditions(broker.quorum(), storage, broker.partitions(), backlog);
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
