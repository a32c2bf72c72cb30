package io.barnabas.net.feature.verify;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.DigestPage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.VerifyMessages;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.UUID;

/** Reads the digests of this node's replicas, for a comparison that any node runs. */
record LocalDigests(BrokerView broker, PartitionHost host) {

    DigestPage read(VerifyMessages.Read request) {
        try {
            keepReplacedFiles(request.partitionId());
            return host.comparable(request.partitionId()).read(request.query(), request.isThrottled());
        } catch (IOException e) {
            throw AdminException.unavailable(Causes.message(e));
        }
    }

    /** This comparison may resolve the difference before the erasure rule has seen the files that a repair has set aside. */
    private void keepReplacedFiles(UUID partitionId) throws IOException {
        if (DifferingReplicas.of(broker.image(), partitionId).isPresent()) {
            SetAsideStore store = host.setAside();
            for (SetAsideLog log : store.list()) {
                if (log.partitionId().equals(partitionId) && log.reason() == SetAsideLog.Reason.UNCONFIRMED) {
                    store.setReason(log.id(), SetAsideLog.Reason.DIVERGED);
                }
            }
        }
    }
}
