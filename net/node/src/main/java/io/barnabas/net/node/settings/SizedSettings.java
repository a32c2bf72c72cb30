package io.barnabas.net.node.settings;

import io.barnabas.log.MachineSize;
import io.barnabas.net.common.config.NodeKeys;
import java.util.Map;

/**
 * The values of the settings that follow from the machine unless they are set.
 *
 * @param clientLanes {@code num.network.threads}, but no more than there are lanes
 */
public record SizedSettings(MachineSize machine, int lanes, int clientLanes, long journalBytes) {

    public static SizedSettings of(Map<String, String> explicit, MachineSize machine) {
        int wanted = NodeKeys.NUM_LANES.in(explicit);
        int lanes = wanted == 0 ? machine.lanes() : wanted;
        return new SizedSettings(
                machine,
                lanes,
                Math.min(lanes, NodeKeys.NUM_NETWORK_THREADS.find(explicit).orElse(lanes)),
                NodeKeys.LOG_JOURNAL_BYTES.find(explicit).orElse(machine.journalBytes(lanes)));
    }

    /** Returns the values for this process. */
    public static SizedSettings of(NodeConfig config) {
        return of(config.broker().explicit(), MachineSize.HERE);
    }

    /** Returns the threads and sizes in words, for the log. */
    public String describe() {
        return "processors: " + machine.processors() + "; threads for partitions (lanes): " + lanes
                + ", of which for clients: " + clientLanes
                + ", for compaction: " + machine.compactionThreads() + ", for uploads: " + machine.uploadThreads()
                + "; in each log directory, for reads: " + machine.readThreads() + ", for fsyncs: "
                + machine.syncThreads() + ", for checkpoints: " + machine.checkpointThreads() + "; journal: "
                + (journalBytes >> 20) + " MB";
    }
}
