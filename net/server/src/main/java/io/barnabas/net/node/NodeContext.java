package io.barnabas.net.node;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.NodeMemory;
import io.netty.util.internal.PlatformDependent;
import java.util.UUID;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * The values that all steps of a node's start share.
 *
 * @param incarnation identifies this run of the node
 * @param stopSteps receives the step that closes each part, as soon as the part is open
 */
record NodeContext(
        NodeConfig config,
        UUID incarnation,
        NodeMemory memory,
        ClusterStorage storage,
        ClusterClock clock,
        StopSteps stopSteps) {

    static NodeContext of(NodeConfig config, StopSteps stopSteps) {
        return new NodeContext(
                config,
                UUID.randomUUID(),
                NodeMemory.of(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory(), config),
                new ClusterStorage(),
                new ClusterClock(),
                stopSteps);
    }

    DynamicConfig configAt(MetadataImage image) {
        return new DynamicConfig(image, config.nodeId(), config.broker().explicit());
    }

    /** Starts a thread for periodic duties, which must not touch disks. */
    ScheduledThreadPoolExecutor startDutyThread(String name) throws NodeStartException {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name).factory());
        thread.setRemoveOnCancelPolicy(true);
        stopSteps.add("the thread " + name, thread::shutdownNow);
        return thread;
    }
}
