package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The faults that the steps of a plan stand for. They last until a later step or the end of the plan repairs the machines. */
public final class StepFaults {

    private static final int CLOCK_ERROR_HOURS = 30;
    private static final Victim ALL = new Victim.Everyone();

    private StepFaults() {}

    /**
     * Returns none if the step is no fault of the first cluster's machines.
     *
     * @param nodes those of the step, or the leader of its topic
     * @param draw selects what survives a power cut
     */
    public static List<Fault> of(PlanStep step, List<Integer> nodes, int draw) {
        Victim victim = new Victim.Nodes(nodes.stream().distinct().toList());
        return switch (step.action()) {
            case KILL -> List.of(new Fault.Kill(victim));
            case STOP -> List.of(new Fault.Stop(victim));
            case STOP_IN_TURN ->
                List.of(new Fault.StopInTurn(victim, Duration.ofSeconds(Integer.parseInt(step.value()))));
            case FREEZE -> List.of(new Fault.Freeze(victim));
            case CUT_POWER, LOSE_DIRECTORY -> List.of(new Fault.PowerLoss(victim, draw));
            case FILL_DISK -> List.of(new Fault.DiskFull(victim));
            case STALL_DISK, HANG_DISK -> each(nodes, node -> new Fault.DiskHangs(new Victim.Nodes(node)));
            case SLOW_DISK -> List.of(new Fault.DiskCrawls(victim));
            case READ_ONLY_DISK -> List.of(new Fault.DiskReadOnly(victim));
            case WRONG_CLOCK ->
                List.of(new Fault.WrongClock(
                        victim, step.value().equals("ahead") ? CLOCK_ERROR_HOURS : -CLOCK_ERROR_HOURS, false));
            case KILL_CONVERTERS -> List.of(new Fault.KillConverters(ALL));
            case FREEZE_CONVERTERS -> List.of(new Fault.FreezeConverters(ALL));
            case ISOLATE -> each(nodes, node -> new Fault.Isolate(new Victim.Nodes(node)));
            case CUT_LINK ->
                each(
                        nodes,
                        node -> new Fault.Partial(
                                new Victim.Nodes(node),
                                Fault.Direction.TO_AND_FROM,
                                new Victim.Nodes(node % RandomPlan.FIRST_NODES + 1),
                                new LinkCondition.Cut()));
            case WRONG_MTU -> outgoing(nodes, new LinkCondition.WrongMtu());
            case SLOW_LEADER -> outgoing(nodes, new LinkCondition.Slow(Integer.parseInt(step.value())));
            default -> List.of();
        };
    }

    private static List<Fault> outgoing(List<Integer> nodes, LinkCondition condition) {
        return each(nodes, node -> new Fault.Partial(new Victim.Nodes(node), Fault.Direction.TO, ALL, condition));
    }

    private static List<Fault> each(List<Integer> nodes, Function<Integer, Fault> fault) {
        return nodes.stream().distinct().map(fault).toList();
    }
}
