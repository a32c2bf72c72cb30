package io.barnabas.net.node;

import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps that undo a node's start, the last one first. Its monitor guards what must not happen once they have begun. */
final class StopSteps {

    private static final Logger LOG = LoggerFactory.getLogger(StopSteps.class);

    private final Deque<Step> steps = new ArrayDeque<>();
    private final Object turn = new Object();
    private boolean begun;

    /** Opens or closes a part. */
    @FunctionalInterface
    interface Action {
        void run() throws IOException;
    }

    private record Step(String name, Action action) {}

    /** Adds a step, which also runs when the stop has begun already. */
    synchronized void add(String name, Action action) throws NodeStartException {
        steps.push(new Step(name, action));
        requireStarting();
    }

    /** Adds a step that runs after all others, whether or not the stop has begun. */
    synchronized void addLast(String name, Action action) {
        steps.addLast(new Step(name, action));
    }

    /** Opens a part whose step was added earlier. No step runs meanwhile, because it would find nothing to close. */
    void whileStarting(Action opening) throws IOException, NodeStartException {
        // The first check avoids waiting for a stop that hangs.
        requireStarting();
        synchronized (turn) {
            requireStarting();
            opening.run();
        }
    }

    synchronized void requireStarting() throws NodeStartException {
        if (begun) {
            throw new NodeStartException("the node was stopped during startup");
        }
    }

    synchronized boolean haveBegun() {
        return begun;
    }

    synchronized void begin() {
        begun = true;
    }

    /** Runs the steps, also those that are added meanwhile. */
    void run() {
        synchronized (turn) {
            for (Step step = next(); step != null; step = next()) {
                try {
                    step.action().run();
                } catch (IOException | RuntimeException e) {
                    if (!InternalErrors.reportIfUnexpected("stopping " + step.name(), e)) {
                        LOG.warn("stopping {} failed", step.name(), e);
                    }
                }
            }
        }
    }

    private synchronized @Nullable Step next() {
        return steps.poll();
    }
}
