package io.barnabas.net.node.settings;

import io.barnabas.log.MachineSize;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Setting;
import java.util.HashMap;
import java.util.Map;

/** The settings that a node raises above their defaults on a large machine, unless they are set. */
public final class SizedSettings {

    private SizedSettings() {}

    /** Returns the settings with those that follow from the machine, so that the node reports the values that it uses. */
    public static NodeConfig of(NodeConfig config, MachineSize machine) {
        Map<String, String> settings = new HashMap<>(config.broker().explicit());
        int lanes = lanes(settings, machine);
        raise(settings, NodeKeys.NUM_NETWORK_THREADS, lanes);
        raise(settings, NodeKeys.LOG_JOURNAL_BYTES, machine.journalBytes(lanes));
        return config.withExplicit(settings);
    }

    private static void raise(Map<String, String> settings, Setting<? extends Number> key, long value) {
        if (value > key.in(settings).longValue()) {
            settings.putIfAbsent(key.name(), Long.toString(value));
        }
    }

    static int lanes(Map<String, String> settings, MachineSize machine) {
        int wanted = NodeKeys.NUM_LANES.in(settings);
        return wanted == 0 ? machine.lanes() : wanted;
    }

    /** Returns the threads and sizes in words, for the log. */
    public static String describe(NodeConfig sized, MachineSize machine) {
        Map<String, String> settings = sized.broker().explicit();
        int lanes = lanes(settings, machine);
        return "processors: " + machine.processors() + "; threads for partitions (lanes): " + lanes
                + ", of which for clients: " + Math.min(lanes, NodeKeys.NUM_NETWORK_THREADS.in(settings))
                + ", for compaction: " + machine.compactionThreads() + ", for uploads: " + machine.uploadThreads()
                + "; in each log directory, for reads: " + machine.readThreads() + ", for fsyncs: "
                + machine.syncThreads() + ", for checkpoints: " + machine.checkpointThreads() + "; journal: "
                + (NodeKeys.LOG_JOURNAL_BYTES.in(settings) >> 20) + " MB";
    }
}
