package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaFuture;

/** Reports the outcome of each of several requests of one command, since some may succeed when others fail. */
public final class Outcomes {

    private final ClusterClient cluster;
    private final PrintWriter err;

    public Outcomes(ClusterClient cluster, PrintWriter err) {
        this.cluster = cluster;
        this.err = err;
    }

    /**
     * Waits for all answers, and reports each failure with the thing that it concerns.
     *
     * @param told receives the things that are done, if any, before the failure of others ends the command
     * @param notDone the end of the failure's message, such as "topics were not deleted"
     * @throws CommandFailedException when any failed
     */
    public <T> void await(Map<T, ? extends KafkaFuture<?>> answers, Consumer<List<T>> told, String notDone) {
        List<T> done = new ArrayList<>();
        Map<T, CommandFailedException> failures = new LinkedHashMap<>();
        answers.forEach((thing, answer) -> {
            try {
                cluster.get(answer);
                done.add(thing);
            } catch (CommandFailedException e) {
                failures.put(thing, e);
            }
        });
        if (!done.isEmpty()) {
            told.accept(done);
        }
        requireNone(failures, answers.size(), notDone, err);
    }

    /** Fails unless there are no failures. Of several things, each that failed gets a line and a suppressed exception. */
    static <T> void requireNone(Map<T, CommandFailedException> failures, int total, String notDone, PrintWriter err) {
        if (failures.isEmpty()) {
            return;
        }
        if (total == 1) {
            throw failures.values().iterator().next();
        }
        CommandFailedException summary = new CommandFailedException(failures.size() + " of " + total + " " + notDone);
        failures.forEach((thing, failure) -> {
            String line = thing + ": " + failure.getMessage();
            err.println("barnabas: " + Controls.line(line));
            summary.addSuppressed(new CommandFailedException(line));
        });
        throw summary;
    }
}
