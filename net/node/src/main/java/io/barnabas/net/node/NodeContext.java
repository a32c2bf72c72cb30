package io.barnabas.net.node;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.security.access.PendingSafeguards;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.NodeMemory;
import io.barnabas.net.tls.Certificates;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import io.netty.util.internal.PlatformDependent;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;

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
        TaskRunner tasks,
        Certificates certificates,
        PendingSafeguards pending,
        StopSteps stopSteps) {

    static NodeContext of(NodeConfig config, StopSteps stopSteps) {
        return new NodeContext(
                config,
                UUID.randomUUID(),
                NodeMemory.of(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory(), config),
                new ClusterStorage(),
                new ClusterClock(),
                new TaskRunner(),
                new Certificates(),
                new PendingSafeguards(SecurityKeys.pending(config.explicit())),
                stopSteps);
    }

    DynamicConfig configAt(MetadataImage image) {
        return new DynamicConfig(image, config.nodeId(), config.broker().explicit());
    }

    /** Starts a thread that tasks share. None of them may wait for a disk or for another node: a late heartbeat has the node fenced. */
    ScheduledExecutorService startThread(String name) throws NodeStartException {
        ScheduledExecutorService thread = TaskRunner.newThreads(name, 1);
        stopSteps.add("the thread " + name, thread::shutdownNow);
        return thread;
    }

    /** Starts a task, which stops before the parts that were opened earlier. */
    void start(Task task, ScheduledExecutorService thread) throws NodeStartException {
        stopSteps.add(task.name(), tasks.start(task, thread)::stop);
    }
}
