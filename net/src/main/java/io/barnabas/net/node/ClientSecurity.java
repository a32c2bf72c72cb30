package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.net.config.NodeKeys;
import io.barnabas.net.quota.ClientQuotas;
import java.util.Map;

/** Assembles the parts that check a node's clients, from its settings and the metadata. */
final class ClientSecurity {

    private ClientSecurity() {}

    static ClientQuotas quotas(NodeConfig config, MetadataQuorum quorum) {
        Map<String, String> settings = config.broker().explicit();
        long windows = NodeKeys.MUTATION_WINDOWS.in(settings);
        return new ClientQuotas(
                () -> quorum.image().security().quotas(), windows * NodeKeys.MUTATION_WINDOW_SECONDS.in(settings));
    }
}
