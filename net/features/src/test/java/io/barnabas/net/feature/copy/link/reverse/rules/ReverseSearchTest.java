package io.barnabas.net.feature.copy.link.reverse.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.copy.link.reverse.rules.Attempt.Defect;
import io.barnabas.net.feature.copy.link.reverse.rules.Attempt.Setup;
import io.barnabas.seeds.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Visits every order of the steps of a reverse, of the events of both clusters, and of a bounded number of faults. The events are
 * a producer that writes through a leader with old metadata, the end of a transaction, a leader that learns of the closing or
 * truncates, a group that commits, and mirroring. The faults are a crash, a change of the quorum's leader while the former one goes
 * on, a repeated write, a change of the members, a read from a deposed leader, and compaction on the new primary.
 */
@Tag("search")
class ReverseSearchTest {

    private static final int FAULTS = Seeds.bound(1, 2);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a tail beyond the fork,           abc,  abx,  2, false",
        "a fork offset that is too low,    abc,  abx,  0, false",
        "an equal record in the tail,      abc,  axc,  1, false",
        "a difference below the fork,      ab,   axy,  2, false",
        "a log that ends below the fork,   a,    abx,  2, false",
        "a primary that has lost records,  abc,  a,    2, false",
        "an open transaction,              aB,   ax,   1, false",
        "only a marker beyond the fork,    a.,   ax,   1, false",
        "a log that has to begin anew,     abc,  abx,  2, true",
    })
    void noOrderOfEventsLosesOrDoublesARecord(String name, String old, String primary, long fork, boolean beginsAnew) {
        Search search = new Search(new World(old, primary), new Setup(fork, beginsAnew, Defect.NONE), FAULTS);

        assertThat(search.violation()).isEmpty();
        assertThat(search.stuck())
                .as("a state from which the reverse cannot finish")
                .isEmpty();
        System.out.println(name + ": " + search.visited.size() + " states");
    }

    @ParameterizedTest
    @CsvSource({
        "LEADER_CLAIMS_THE_LATEST_GENERATION,   an acknowledged record is gone|the link follows with other records",
        "APPENDS_ANYWHERE,                      a record is saved twice",
        "APPENDS_NOTHING_AND_SHOWS_THE_RECORDS, an acknowledged record is gone",
        "LOWERS_NO_OFFSETS,                     a group would skip records",
    })
    void theSearchNoticesAMissingGuarantee(Defect defect, String violation) {
        assertThat(new Search(new World("ab", "ax"), new Setup(1, false, defect), 1).violation())
                .hasValueSatisfying(found -> assertThat(found).containsPattern("^(" + violation + ")"));
    }

    /** It takes two faults: a former leader reads a mirrored record, which the new primary then compacts. */
    @Test
    void theSearchNoticesAFormerLeaderThatSavesMirroredRecords() {
        Setup setup = new Setup(0, false, Defect.QUORUM_GIVES_AN_OLD_GENERATION);
        World world = new World(".", "x").with(closed -> closed.leaderGeneration = World.SEALED);

        assertThat(new Search(world, setup, 2).violation())
                .hasValueSatisfying(found -> assertThat(found).startsWith("a record is saved that was not lost"));
        assertThat(new Search(world, new Setup(0, false, Defect.NONE), 2).violation())
                .isEmpty();
    }

    /**
     * @param leader the attempt of the quorum's leader, or null
     * @param former the attempt of a former leader, or null
     */
    private record Key(String world, Attempt leader, Attempt former) {}

    private record Node(World world, Attempt leader, Attempt former, Node parent, String event) {
        String trace() {
            return (parent == null ? "" : parent.trace()) + "\n" + event + ": " + world;
        }
    }

    private static final class Search {
        private final Setup setup;
        private final int maxFaults;
        private final int maxLength;
        private final Map<Long, Attempt> beginnings = new HashMap<>();
        private final Map<Key, Node> visited = new HashMap<>();
        private final Map<Key, List<Key>> predecessors = new HashMap<>();
        private final Deque<Key> queue = new ArrayDeque<>();
        private Key current;
        private Node node;

        Search(World start, Setup setup, int maxFaults) {
            this.setup = setup;
            this.maxFaults = maxFaults;
            this.maxLength = start.old.length() + 1;
            reach("start", start, null, null);
        }

        /** Searches, and returns the first violation with the shortest way to it. */
        Optional<String> violation() {
            while (!queue.isEmpty()) {
                current = queue.removeFirst();
                node = visited.get(current);
                Optional<String> violation = node.world().violation();
                if (violation.isPresent()) {
                    return Optional.of(violation.get() + node.trace());
                }
                steps();
                events();
                if (node.world().faults < maxFaults) {
                    faults();
                }
            }
            return Optional.empty();
        }

        /** Returns a state from which no way leads to an active link. */
        Optional<String> stuck() {
            Set<Key> open = new HashSet<>(visited.keySet());
            open.stream().filter(key -> visited.get(key).world().isActive).forEach(queue::add);
            while (!queue.isEmpty()) {
                Key key = queue.removeFirst();
                if (open.remove(key)) {
                    queue.addAll(predecessors.get(key));
                }
            }
            return open.stream().findAny().map(key -> visited.get(key).trace());
        }

        private void reach(String event, World world, Attempt leader, Attempt former) {
            Key key = new Key(world.toString(), running(leader), running(former));
            List<Key> before = predecessors.computeIfAbsent(key, _ -> new ArrayList<>());
            if (current != null) {
                before.add(current);
            }
            if (visited.putIfAbsent(key, new Node(world, key.leader(), key.former(), node, event)) == null) {
                queue.add(key);
            }
        }

        private static Attempt running(Attempt attempt) {
            return attempt == null || attempt.next().isEmpty() ? null : attempt;
        }

        private void steps() {
            if (node.leader() == null && !node.world().isActive) {
                Attempt begun = beginnings.computeIfAbsent(
                        node.world().generation, generation -> new Attempt(setup, generation));
                reach("an attempt begins", node.world(), begun, node.former());
            }
            for (boolean isLeader : List.of(true, false)) {
                Attempt attempt = isLeader ? node.leader() : node.former();
                if (attempt != null) {
                    step(attempt, isLeader);
                }
            }
        }

        private void step(Attempt attempt, boolean isLeader) {
            Attempt.Step step = attempt.next().orElseThrow();
            String name = (isLeader ? "leader: " : "former leader: ") + step.name();
            World world = node.world().with(_ -> {});
            moved(name, world, attempt.after(step.effect().apply(world)), isLeader);
            if (world.faults == maxFaults) {
                return;
            }
            World faulty = node.world().with(next -> next.faults++);
            if (step.isWrite()) {
                var _ = step.effect().apply(faulty);
                moved(name + ", to be repeated", faulty, attempt, isLeader);
            } else if (step.name().equals("read old") || step.name().equals("read lost")) {
                World behind = faulty.with(stale -> {
                    stale.old = stale.old.substring(0, Math.max(0, stale.old.length() - 1));
                    stale.lost = stale.lost.subList(0, Math.max(0, stale.lost.size() - 1));
                });
                moved(
                        name + " from a deposed leader",
                        faulty,
                        attempt.after(step.effect().apply(behind)),
                        isLeader);
            }
        }

        private void moved(String event, World world, Attempt attempt, boolean isLeader) {
            reach(event, world, isLeader ? attempt : node.leader(), isLeader ? node.former() : attempt);
        }

        private void event(String name, boolean isPossible, Consumer<World> change) {
            if (isPossible) {
                reach(name, node.world().with(change), node.leader(), node.former());
            }
        }

        private void events() {
            World now = node.world();
            event("a producer writes", now.leaderGeneration < World.SEALED && now.old.length() < maxLength, world -> {
                world.old += "p";
                world.acknowledged += "p";
            });
            event("a transaction commits", now.hasOpenTransaction() && now.leaderGeneration < World.SEALED, world -> {
                world.old = world.old.toLowerCase(Locale.ROOT) + ".";
                world.acknowledged = world.old;
            });
            event("a transaction is aborted", now.isAborting && now.hasOpenTransaction(), world -> {
                world.old = world.old.replaceAll("[A-Z]", ".") + ".";
                world.acknowledged += ".";
                world.isAborting = false;
            });
            event("the partition's leader applies the metadata", now.leaderGeneration < now.generation, world -> {
                world.leaderGeneration = world.generation;
                world.old = world.truncateTo < 0 ? world.old : world.old.substring(0, world.truncateTo);
                world.truncateTo = -1;
            });
            event("a group commits the tail", now.truncateTo >= 0, world -> world.groupOffset = world.old.length());
            event("the link mirrors", now.isActive, world -> world.old = world.everOnPrimary);
        }

        private void faults() {
            World now = node.world();
            World faulty = now.with(world -> world.faults++);
            if (node.leader() != null) {
                reach("the quorum's leader crashes, or a step fails", faulty, null, node.former());
                reach("another node leads the quorum", faulty, null, node.leader());
            }
            event("the members change", !now.isActive, world -> {
                world.generation++;
                world.faults++;
            });
            event("the new primary compacts its last record", now.isActive && now.primary.endsWith("x"), world -> {
                world.primary = world.primary.replace('x', '.');
                world.faults++;
            });
        }
    }
}
