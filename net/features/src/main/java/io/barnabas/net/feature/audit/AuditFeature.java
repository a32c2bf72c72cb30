package io.barnabas.net.feature.audit;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.tasks.RunningTask;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Adds this node's entries to the audit trail, and answers queries for it. */
public final class AuditFeature implements Feature {

    private final Broker broker;
    private final AuditWriter writer;
    private @Nullable RunningTask writing;

    /** @param file has the entries that were not added before the node stopped */
    public AuditFeature(Broker broker, Path file) {
        this.broker = broker;
        this.writer = new AuditWriter(
                broker.nodeId(),
                broker.events().audit(),
                broker.quorum(),
                file,
                broker.clock().nowMs());
        broker.events().audit().open(broker::image);
    }

    @Override
    public void register(Extensions node) {
        AuditReader reader = new AuditReader(broker, broker.quorum());
        node.admin().serve(AdminApis.AUDIT_TRAIL, (context, query) -> {
            if (!context.access().allowsCluster(Operation.DESCRIBE_CONFIGS)) {
                throw AdminException.denied("the audit trail needs the permission DESCRIBE_CONFIGS on the cluster");
            }
            return AdminHandler.blocking(reader::read).handle(context, query);
        });
    }

    @Override
    public void start() {
        writing = broker.tasks().start(writer.task(), "audit-trail");
    }

    @Override
    public void close() {
        if (writing != null) {
            var _ = writing.stop();
            writer.saveRest();
        }
    }
}
