package io.barnabas.log.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides at a node's start what to do about one replica whose files, or traces of a move, were found.
 *
 * <p>The record of places decides, not the files: a replica that begins anew while its real log is on an offline disk has
 * forgotten its votes and what it has acknowledged, and so may break its quorum. A move copies into a directory beside the
 * final one, syncs it, then changes the record, then renames; so the states that a crash may leave can be told apart.
 *
 * @param opensIn the id of the directory in which the replica is opened, empty when it must not run
 * @param steps changes of the files to make first, in this order
 * @param lost why the replica must not run, empty when it is opened or nothing is left of it
 */
public record PlaceRecovery(Optional<String> opensIn, List<Step> steps, Optional<Lost> lost) {

    public PlaceRecovery {
        steps = List.copyOf(steps);
    }

    /** A change of the replica's files in one log directory. */
    public sealed interface Step {

        /** The log directory's id. */
        String directory();

        /** Gives the finished copy of a move its final name. */
        record FinishMove(String directory) implements Step {}

        /** Deletes the copy of an unfinished move whose original is in its place. */
        record DeleteCopy(String directory) implements Step {}

        /** Sets aside the copy of an unfinished move whose original is missing. */
        record KeepCopy(String directory) implements Step {}

        /** Renames a replica's files so that they are not opened. They are set aside when another replica runs in their place. */
        record MarkStray(String directory) implements Step {}
    }

    /** Why a replica must not run. */
    public enum Lost {
        /** The replica's log directory is offline. */
        DIRECTORY_AWAY,
        /** The replica's log directory is online, but the replica's files are not there. */
        FILES_GONE,
        /** The replica's files are in several directories, and nothing says which are newer. */
        AMBIGUOUS
    }

    /**
     * The facts about one replica.
     *
     * @param recorded id of the directory that the record of places names
     * @param online ids of the directories that are online
     * @param found ids of the directories with the replica's files
     * @param copies ids of the directories with the copy of a move
     * @param strays ids of the directories with stray files
     */
    public record Facts(
            Optional<String> recorded, Set<String> online, Set<String> found, Set<String> copies, Set<String> strays) {}

    /** Returns what to do about a replica. */
    public static PlaceRecovery of(Facts facts) {
        List<Step> steps = new ArrayList<>();
        Set<String> found = new TreeSet<>(facts.found());
        for (String copy : new TreeSet<>(facts.copies())) {
            // The record is changed after the copy is whole and on disk, and before it gets its final name.
            if (facts.recorded().equals(Optional.of(copy)) && !found.contains(copy)) {
                steps.add(new Step.FinishMove(copy));
                found.add(copy);
            } else if (facts.recorded().filter(found::contains).isPresent()) {
                steps.add(new Step.DeleteCopy(copy));
            } else {
                steps.add(new Step.KeepCopy(copy));
            }
        }
        if (facts.recorded().isPresent() && found.contains(facts.recorded().get())) {
            return open(facts.recorded().get(), found, steps);
        }
        boolean away = facts.recorded().isPresent()
                && !facts.online().contains(facts.recorded().get());
        if (!away && found.size() == 1) {
            // The place was not recorded yet, or the files were moved by hand while the node was down.
            return open(found.iterator().next(), found, steps);
        }
        found.forEach(directory -> steps.add(new Step.MarkStray(directory)));
        if (away) {
            return new PlaceRecovery(Optional.empty(), steps, Optional.of(Lost.DIRECTORY_AWAY));
        }
        if (!found.isEmpty()) {
            return new PlaceRecovery(Optional.empty(), steps, Optional.of(Lost.AMBIGUOUS));
        }
        boolean trace = facts.recorded().isPresent() || !facts.strays().isEmpty();
        return new PlaceRecovery(Optional.empty(), steps, trace ? Optional.of(Lost.FILES_GONE) : Optional.empty());
    }

    private static PlaceRecovery open(String directory, Set<String> found, List<Step> steps) {
        for (String other : found) {
            if (!other.equals(directory)) {
                steps.add(new Step.MarkStray(other));
            }
        }
        return new PlaceRecovery(Optional.of(directory), steps, Optional.empty());
    }
}
