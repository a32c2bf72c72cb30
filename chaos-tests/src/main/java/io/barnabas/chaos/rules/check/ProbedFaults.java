package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.chaos.rules.plan.Fault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The base of the checkers of availability. It collects the faults that must not stop the service, and the probes. */
public abstract class ProbedFaults implements Checker {

    private static final Set<String> KINDS = Set.of(Fault.Partial.OF_LINK, Fault.Partial.OF_NODE, Fault.Delay.KIND);

    private final Map<Long, Period> periods = new LinkedHashMap<>();
    private final List<Probe> probes = new ArrayList<>();
    private long endNs = Long.MAX_VALUE;

    /** A fault, whose {@code toNs} is {@link Long#MAX_VALUE} if it was never healed. */
    record Period(Event.FaultBegin begin, long toNs) {

        boolean contains(long timeNs) {
            return begin.timeNs() <= timeNs && timeNs <= toNs;
        }

        String name() {
            return begin.kind() + " of " + String.join(", ", begin.targets());
        }

        Place place() {
            return Place.of("fault " + begin.fault());
        }
    }

    /** A probe, which ends with the history at the latest. */
    record Probe(Call.Probe call, Operation operation, long fromNs, long toNs) {

        long waitNs() {
            return toNs - fromNs;
        }

        /** Describes the outcome, with the time since {@code sinceNs}. */
        String outcome(long sinceNs) {
            return "a " + (call.isNew() ? "new" : "running") + " client "
                    + (operation.result() instanceof Result.Unknown(String error)
                            ? "failed after " + seconds(toNs - sinceNs) + " (" + error + ")"
                            : "needed " + seconds(toNs - sinceNs))
                    + " to " + call.task().words();
        }
    }

    /** Returns whether availability is checked during faults of this kind. */
    public static boolean isProbed(String kind) {
        return KINDS.contains(kind);
    }

    /** Returns whether a task must succeed during a fault. A node without working links may stop serving. */
    public static boolean covers(String kind, Call.Task task) {
        return task != Call.Task.UNREPLICATED || !kind.equals(Fault.Partial.OF_NODE);
    }

    static String seconds(long ns) {
        return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }

    @Override
    public final void faultBegan(Event.FaultBegin fault) {
        if (isProbed(fault.kind())) {
            periods.put(fault.fault(), new Period(fault, Long.MAX_VALUE));
        }
    }

    @Override
    public final void faultEnded(Event.FaultEnd fault) {
        periods.computeIfPresent(fault.fault(), (_, period) -> new Period(period.begin(), fault.timeNs()));
    }

    @Override
    public void completed(Operation operation) {
        if (operation.call() instanceof Call.Probe call) {
            long toNs = Math.min(endNs, operation.completion().timeNs());
            probes.add(new Probe(call, operation, operation.invocation().timeNs(), toNs));
        }
    }

    @Override
    public final void ended(long timeNs) {
        endNs = timeNs;
    }

    final List<Period> periods() {
        return List.copyOf(periods.values());
    }

    /** Returns the probes that were at work at any time in a range. */
    final List<Probe> probes(long fromNs, long toNs) {
        return probes.stream()
                .filter(probe -> probe.fromNs() <= toNs && probe.toNs() >= fromNs)
                .toList();
    }
}
