package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.security.login.DelegationTokens;
import io.barnabas.net.broker.security.login.Kerberos;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Assembles the parts that check a node's clients, from its settings and the metadata. */
final class ClientSecurity {

    private static final Duration LONGEST_PAUSE = Duration.ofDays(365);

    private ClientSecurity() {}

    static Mechanisms mechanisms(NodeConfig config, MetadataQuorum quorum, LongSupplier clockMs) throws IOException {
        DelegationTokens tokens = new DelegationTokens(
                SecurityKeys.DELEGATION_SECRET.find(config.broker().explicit()).orElse(""),
                () -> quorum.image().security().tokens(),
                clockMs);
        Optional<Kerberos.Settings> kerberos = config.clients().kerberos();
        Mechanisms mechanisms = new Mechanisms(
                config.clients().logins(),
                () -> quorum.image().security().users(),
                clockMs,
                tokens,
                kerberos.isPresent() ? Optional.of(new Kerberos(kerberos.get())) : Optional.empty());
        // The subscription ends with the quorum.
        quorum.subscribe(image -> mechanisms.usersChanged(image.security().users()));
        return mechanisms;
    }

    /** The task to remove expired delegation tokens. After a proposal that fails, the next step finds them again. */
    static Task tokenExpiry(NodeConfig config, MetadataQuorum quorum, ClusterClock clock) {
        long pauseMs =
                Math.min(SecurityKeys.DELEGATION_CHECK_MS.in(config.broker().explicit()), LONGEST_PAUSE.toMillis());
        AtomicBoolean proposing = new AtomicBoolean();
        return new Task("removing expired delegation tokens", Duration.ofMillis(pauseMs), () -> {
                    long nowMs = clock.expiryMs();
                    boolean due = quorum.image().security().tokens().values().stream()
                            .anyMatch(token -> token.isExpired(nowMs));
                    if (due && proposing.compareAndSet(false, true)) {
                        Callbacks.whenComplete(
                                quorum.propose(new MetadataCommand.RemoveExpiredDelegationTokens(nowMs)),
                                (result, error) -> proposing.set(false));
                    }
                })
                .onlyWhile(() -> quorum.status().leader() == config.nodeId());
    }

    static ClientQuotas quotas(NodeConfig config, MetadataQuorum quorum, SettingsWatch watch) {
        Map<String, String> settings = config.broker().explicit();
        long windows = NodeKeys.MUTATION_WINDOWS.in(settings);
        ClientQuotas quotas = new ClientQuotas(
                () -> quorum.image().security().quotas(), windows * NodeKeys.MUTATION_WINDOW_SECONDS.in(settings));
        watch.add(changed -> quotas.connections()
                .configure(
                        NodeKeys.MAX_CONNECTIONS_PER_IP.in(changed),
                        NodeKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES.in(changed),
                        NodeKeys.MAX_CONNECTION_CREATION_RATE.in(changed)));
        return quotas;
    }
}
