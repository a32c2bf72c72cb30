package io.barnabas.net.node.settings;

import io.barnabas.log.MachineSize;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.net.common.config.NodeKeys;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The values of the settings that follow from the machine unless they are set.
 *
 * @param clientLanes {@code num.network.threads}, but no more than there are lanes
 * @param maxJournalBytes the size that a journal may reach while its checkpoints are too slow
 */
public record SizedSettings(MachineSize machine, int lanes, int clientLanes, long journalBytes, long maxJournalBytes) {

    public static SizedSettings of(Map<String, String> explicit, MachineSize machine) {
        int wanted = NodeKeys.NUM_LANES.in(explicit);
        int lanes = wanted == 0 ? machine.lanes() : wanted;
        Optional<Long> journal = NodeKeys.LOG_JOURNAL_BYTES.find(explicit);
        return new SizedSettings(
                machine,
                lanes,
                Math.min(lanes, NodeKeys.NUM_NETWORK_THREADS.find(explicit).orElse(lanes)),
                journal.orElse(machine.journalBytes(lanes)),
                journal.orElse(JournalConfig.MAX_BYTES));
    }

    /** Returns the values for this process. */
    public static SizedSettings of(NodeConfig config) {
        return of(config.broker().explicit(), MachineSize.HERE);
    }

    /** Returns the settings of the journals of so many log directories. */
    public JournalConfig journal(int directories, BooleanSupplier hasLargeRounds) {
        int largest = machine.journalRoundBytes(directories);
        return JournalConfig.of(
                journalBytes,
                maxJournalBytes,
                () -> hasLargeRounds.getAsBoolean() ? largest : JournalConfig.ROUND_BYTES);
    }

    /** Returns the threads and sizes in words, for the log. */
    public String describe() {
        return "processors: " + machine.processors() + "; threads for partitions (lanes): " + lanes
                + ", of which for clients: " + clientLanes
                + ", for compaction: " + machine.compactionThreads() + ", for uploads: " + machine.uploadThreads()
                + "; in each log directory, for reads: " + machine.readThreads() + ", for fsyncs: "
                + machine.syncThreads() + "; journal: " + (journalBytes >> 20) + " MB, at most "
                + (maxJournalBytes >> 20) + " MB";
    }
}
