package io.barnabas.net.node.container.rules;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the node's ports from being more open than the container's variables ask for.
 *
 * <p>Kafka encrypts and authenticates between nodes by listeners. A node has ports of its own for that, which {@code raft.ssl.*}
 * protects. If the listeners ask for protection, a single node keeps these ports inside its container, and a new cluster starts
 * only after the operator has chosen.
 */
final class Protection {

    private static final String INSECURE = "insecure.listeners";
    private static final String RAFT_LISTENER = "raft.listener";
    private static final String NOT_PROTECTED = " does not apply to the ports between nodes";

    private final Environment environment;
    private final Settings settings;
    private final Storage storage;
    private final Listeners listeners;

    Protection(Environment environment, Settings settings, Storage storage, Listeners listeners) {
        this.environment = environment;
        this.settings = settings;
        this.storage = storage;
        this.listeners = listeners;
    }

    /** Decides on the ports between nodes, and returns the marker files that record the decision for later starts. */
    List<String> protectQuorum(Quorum quorum) {
        List<String> markers = List.of();
        Optional<String> asked = protectionAskedFor();
        if (asked.isPresent() && quorum.isOnlyVoter(settings.nodeId())) {
            markers = keepInsideContainer(asked.get(), quorum);
        } else if (asked.isPresent()) {
            storage.refuseNewNode(asked.get() + NOT_PROTECTED + ": add " + settings.variableOf(INSECURE)
                    + "=true to each broker to leave these ports open in the container network, or protect them"
                    + " with raft.ssl.*"
                    + quorum.ifControllersOnly()
                            .map(advice -> "; if the voters are controller-only nodes, " + advice)
                            .orElse(""));
        }
        if (quorum.ifControllersOnly().isPresent() && !environment.container().exists(environment.startedMarker())) {
            environment.warn("this broker is waiting for " + quorum.voters()
                    + "; if those are controller-only nodes, which Barnabas does not start, "
                    + quorum.ifControllersOnly().get());
        }
        settings.putDefault(INSECURE, "true");
        return markers;
    }

    /** Returns {@code NAME:PROTOCOL} of a listener between nodes with TLS or SASL, unless the operator has chosen. */
    private Optional<String> protectionAskedFor() {
        if (settings.has(INSECURE) || settings.has("raft.ssl.certificate.chain.location")) {
            return Optional.empty();
        }
        for (String name : List.of(listeners.betweenBrokers(), listeners.controller())) {
            String protocol = listeners.protocol(name);
            if (!protocol.isEmpty() && !protocol.equals(Listeners.PLAINTEXT)) {
                return Optional.of(name + ":" + protocol);
            }
        }
        return Optional.empty();
    }

    private List<String> keepInsideContainer(String asked, Quorum quorum) {
        String beganAlone = storage.metadataDirectory() + "/began-alone";
        // A node of an earlier version of the image may have brokers without a vote beside it.
        if (!storage.isNewNode() && !environment.container().exists(beganAlone)) {
            environment.warn(
                    asked + NOT_PROTECTED + ", which are open in the container network; protect them with raft.ssl.*");
        } else if (!settings.has(RAFT_LISTENER)) {
            Address address = listeners.controllerAddress().orElse(Address.of(quorum.voters()));
            settings.put(RAFT_LISTENER, "127.0.0.1:" + address.port());
            environment.warn(asked + NOT_PROTECTED
                    + ", so they are reachable only inside this container; to add nodes, set raft.ssl.*");
        }
        return storage.isNewNode() ? List.of(beganAlone) : List.of();
    }

    /** Applies Bitnami's {@code ALLOW_PLAINTEXT_LISTENER}. */
    void checkPlaintextListeners() {
        String allowed = environment.variable("ALLOW_PLAINTEXT_LISTENER", "yes");
        if (Set.of("yes", "true", "1").contains(allowed.toLowerCase(Locale.ROOT))) {
            return;
        }
        for (String name : listeners.clients()) {
            if (listeners.protocol(name).equals(Listeners.PLAINTEXT)) {
                storage.refuseNewNode("the listener " + name + " is PLAINTEXT, which ALLOW_PLAINTEXT_LISTENER forbids:"
                        + " set that to yes, or give the listener SSL or SASL");
            }
        }
    }
}
