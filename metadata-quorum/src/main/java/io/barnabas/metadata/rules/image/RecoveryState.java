package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The metadata's record of the last recovery of the quorum.
 *
 * @param shutOut the last known Raft addresses of the nodes that were shut out
 * @param returned when nodes with data from before the recovery were last refused, in milliseconds since 1970
 * @param rivals when nodes of a rival history were last met
 * @param rejoinedMs when a node last left another history for this one; 0 if none has
 * @param givenUp the text of the later history that a node has last left for this one
 * @param areSettingsUnconfirmed see {@link DeletionHold}
 */
public record RecoveryState(
        @Tag(1) Optional<UnfinishedRecovery> unfinished,
        @Tag(2) Map<Integer, String> shutOut,
        @Tag(3) Map<Integer, Long> returned,
        @Tag(4) Map<Integer, Long> rivals,
        @Tag(5) long rejoinedMs,
        @Tag(6) Optional<String> givenUp,
        @Tag(7) boolean areSettingsUnconfirmed) {

    public static final RecoveryState NONE =
            new RecoveryState(Optional.empty(), Map.of(), Map.of(), Map.of(), 0, Optional.empty(), false);

    public RecoveryState {
        shutOut = TreePMap.from(shutOut);
        returned = TreePMap.from(returned);
        rivals = TreePMap.from(rivals);
    }

    public static RecoveryState of(MetadataImage image) {
        return image.safety().recovery();
    }

    /** Returns the state at the beginning of a recovery. */
    public static RecoveryState begun(UnfinishedRecovery recovery, Map<Integer, String> shutOut) {
        return new RecoveryState(Optional.of(recovery), shutOut, Map.of(), Map.of(), 0, Optional.empty(), false);
    }

    /** Whether partitions are still being brought back. Until then no node serves clients. */
    public boolean isUnfinished() {
        return unfinished.isPresent();
    }

    /** Returns what the unfinished recovery has done, which is nothing if there is none. */
    public UnfinishedRecovery progress() {
        return unfinished.orElse(UnfinishedRecovery.NONE);
    }

    public RecoveryState withUnfinished(Optional<UnfinishedRecovery> next) {
        return new RecoveryState(next, shutOut, returned, rivals, rejoinedMs, givenUp, areSettingsUnconfirmed);
    }

    public RecoveryState withReports(Map<Integer, Long> nextReturned, Map<Integer, Long> nextRivals) {
        return new RecoveryState(
                unfinished, shutOut, nextReturned, nextRivals, rejoinedMs, givenUp, areSettingsUnconfirmed);
    }

    /** @param left the history that the node has left, if it is a later one */
    public RecoveryState withRejoin(long timeMs, Optional<String> left) {
        return timeMs <= rejoinedMs
                ? this
                : new RecoveryState(
                        unfinished, shutOut, returned, rivals, timeMs, left.or(() -> givenUp), areSettingsUnconfirmed);
    }

    public RecoveryState withSettingsUnconfirmed(boolean next) {
        return new RecoveryState(unfinished, shutOut, returned, rivals, rejoinedMs, givenUp, next);
    }
}
