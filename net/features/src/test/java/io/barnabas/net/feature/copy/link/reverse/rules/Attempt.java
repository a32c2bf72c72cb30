package io.barnabas.net.feature.copy.link.reverse.rules;

import io.barnabas.log.TruncationPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/**
 * An attempt of the real {@link ReverseMachine}, stopped before one of its steps. The machine is a function of the results of its
 * steps, so the next step is found by running it again on the results so far.
 */
final class Attempt {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Object DONE = "done";

    /** A guarantee that the model can withhold, to show that the search notices. */
    enum Defect {
        NONE,
        LEADER_CLAIMS_THE_LATEST_GENERATION,
        APPENDS_ANYWHERE,
        APPENDS_NOTHING_AND_SHOWS_THE_RECORDS,
        QUORUM_GIVES_AN_OLD_GENERATION,
        LOWERS_NO_OFFSETS
    }

    /** @param beginsAnew whether the log can only be truncated to 0, as a compacted one */
    record Setup(long fork, boolean beginsAnew, Defect defect) {}

    /**
     * A step, which changes the world that it is given and returns its result.
     *
     * @param isWrite whether it may be carried out a second time, as after a lost response
     */
    record Step(String name, boolean isWrite, Function<World, Object> effect) {}

    private final Setup setup;
    private final long generation;
    private final List<Object> results;
    private final Map<Object, Attempt> continuations = new HashMap<>();
    private Step next;

    /** Begins an attempt on a node whose metadata have this generation. */
    Attempt(Setup setup, long generation) {
        this(setup, generation, List.of());
    }

    private Attempt(Setup setup, long generation, List<Object> results) {
        this.setup = setup;
        this.generation = generation;
        this.results = results;
        Fork fork = new Fork(setup.fork(), setup.beginsAnew(), false, generation);
        try {
            new ReverseMachine(new Replay(), Map.of(PARTITION, fork), 1).attempt();
        } catch (IOException | Stop e) {
            // It has ended, or has named its next step.
        }
    }

    /** The next step; empty if the attempt has ended. */
    Optional<Step> next() {
        return Optional.ofNullable(next);
    }

    /** Returns the attempt after its next step had this result; the same object for equal results. */
    Attempt after(Object result) {
        return continuations.computeIfAbsent(result, _ -> {
            List<Object> longer = new ArrayList<>(results);
            longer.add(result);
            return new Attempt(setup, generation, longer);
        });
    }

    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Stop() {
            super(null, null, false, false);
        }
    }

    private final class Replay implements ReverseSteps {
        private final Iterator<Object> known = results.iterator();
        private List<LogRecord> pretended = List.of();

        private Object take(String name, boolean isWrite, Function<World, Object> effect) throws IOException {
            if (!known.hasNext()) {
                next = new Step(name, isWrite, effect);
                throw new Stop();
            }
            Object result = known.next();
            if (result instanceof String text && !text.equals(DONE)) {
                throw new Blocked(text);
            }
            return result;
        }

        private boolean has(Defect defect) {
            return setup.defect() == defect;
        }

        @Override
        public TruncationPoint truncationPoint(TopicPartition partition, long offset) throws IOException {
            return (TruncationPoint) take("ask the leader", false, world -> {
                TruncationPoint point = world.point(offset, setup.beginsAnew());
                return has(Defect.LEADER_CLAIMS_THE_LATEST_GENERATION) && point instanceof TruncationPoint.Found found
                        ? new TruncationPoint.Found(world.generation, found.endOffset(), found.offset())
                        : point;
            });
        }

        @Override
        public void abortTransactions() throws IOException {
            take("abort", true, world -> {
                world.isAborting = world.hasOpenTransaction();
                return DONE;
            });
        }

        @Override
        public Log old(TopicPartition partition) {
            return from -> (Log.Chunk) take("read old", false, world -> World.read(world.old, from));
        }

        @Override
        public Log primary(TopicPartition partition) {
            return from -> (Log.Chunk) take("read primary", false, world -> World.read(world.primary, from));
        }

        @Override
        public Optional<Log> lost(TopicPartition partition) {
            List<LogRecord> shown = pretended;
            return Optional.of(from -> (Log.Chunk) take("read lost", false, world -> {
                List<LogRecord> all = shown.isEmpty() ? world.lost : shown;
                return new Log.Chunk(
                        all.stream().filter(record -> record.offset() >= from).toList(),
                        Math.max(from, all.size()),
                        0,
                        all.size());
            }));
        }

        @Override
        public long generation(TopicPartition partition) throws IOException {
            return (Long) take("ask the quorum", false, world -> {
                if (has(Defect.QUORUM_GIVES_AN_OLD_GENERATION)) {
                    return generation;
                }
                return world.isActive ? "the link has changed" : (Object) world.generation;
            });
        }

        @Override
        public void appendLost(TopicPartition partition, List<LogRecord> records) throws IOException {
            if (has(Defect.APPENDS_NOTHING_AND_SHOWS_THE_RECORDS)) {
                pretended = new ArrayList<>(pretended);
                pretended.addAll(records);
                return;
            }
            take("append", true, world -> {
                if (records.getFirst().offset() == world.lost.size() || has(Defect.APPENDS_ANYWHERE)) {
                    world.append(records);
                }
                return records.getLast().offset() < world.lost.size() ? DONE : "out of order";
            });
        }

        @Override
        public void lowerOffsets(Map<TopicPartition, Long> ends) throws IOException {
            take("lower offsets", true, world -> {
                if (!has(Defect.LOWERS_NO_OFFSETS)) {
                    world.groupOffset = Math.min(world.groupOffset, ends.get(PARTITION));
                }
                return DONE;
            });
        }

        @Override
        public void truncate(Map<TopicPartition, TruncationPoint.Found> points) throws IOException {
            TruncationPoint.Found point = points.get(PARTITION);
            take("truncate", true, world -> {
                if (!world.isActive && world.generation == point.generation()) {
                    world.generation++;
                    world.truncateTo = (int) point.offset();
                }
                return DONE;
            });
        }

        @Override
        public void follow() throws IOException {
            take("follow", true, world -> {
                world.isActive = true;
                return DONE;
            });
        }

        @Override
        public <T> Map<TopicPartition, T> forEach(Collection<TopicPartition> partitions, Work<T> work)
                throws IOException {
            return Map.of(PARTITION, work.on(PARTITION));
        }
    }
}
