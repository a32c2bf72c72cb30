package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.node.settings.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Hands a node's settings to their readers whenever they change, on a thread that may wait for files and name servers. */
final class SettingsWatch implements AutoCloseable {
    private final MetadataQuorum quorum;
    private final NodeConfig config;
    private final List<Consumer<Map<String, String>>> readers = new ArrayList<>();
    private final MetadataQuorum.Subscription subscription;
    private Map<String, String> applied;

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    SettingsWatch(MetadataQuorum quorum, NodeConfig config) {
        this.quorum = quorum;
        this.config = config;
        this.applied = inForce();
        AtomicReference<MetadataImage> seen = new AtomicReference<>();
        this.subscription = quorum.subscribe(image -> {
            MetadataImage before = seen.getAndSet(image);
            if (before == null || before.configs() != image.configs() || before.defaults() != image.defaults()) {
                Thread.ofVirtual().name("settings").start(this::refresh);
            }
        });
    }

    /** Adds a reader, which gets the present settings at once. */
    synchronized void add(Consumer<Map<String, String>> reader) {
        readers.add(reader);
        reader.accept(applied);
    }

    /** Returns when all readers have the settings of the newest image. */
    synchronized void refresh() {
        Map<String, String> settings = inForce();
        if (!settings.equals(applied)) {
            applied = settings;
            readers.forEach(reader -> reader.accept(settings));
        }
    }

    private Map<String, String> inForce() {
        return NodeSettings.of(quorum.image(), config.nodeId(), config.broker().explicit())
                .inForce();
    }

    @Override
    public synchronized void close() {
        subscription.close();
        readers.clear();
    }
}
