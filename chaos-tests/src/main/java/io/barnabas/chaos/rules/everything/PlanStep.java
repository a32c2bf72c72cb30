package io.barnabas.chaos.rules.everything;

import java.util.List;

/**
 * One step of a plan.
 *
 * @param topic empty if the action needs none
 * @param value empty if the action needs none
 * @param pauseSeconds the time until the next step
 */
public record PlanStep(
        Action action, List<Integer> nodes, String topic, String value, Manner manner, int pauseSeconds) {

    /** The way in which the operator runs a command. */
    public enum Manner {
        ONCE,
        INTERRUPTED,
        /** Interrupted, and run again. */
        REPEATED,
        /** The next step begins while the command runs. */
        BACKGROUND
    }

    public PlanStep {
        nodes = List.copyOf(nodes);
        RandomPlan.requireWithin("pause", pauseSeconds, 0, 3_600);
        String name = PlanText.word(action);
        if (action.needs(Action.Need.NODES) == nodes.isEmpty()) {
            throw new IllegalArgumentException(name + (nodes.isEmpty() ? " needs nodes" : " takes no nodes"));
        }
        if (nodes.stream().anyMatch(node -> node < 1 || node > RandomPlan.MAX_NODES)) {
            throw new IllegalArgumentException("node ids are from 1 to " + RandomPlan.MAX_NODES);
        }
        if (action.needs(Action.Need.TOPIC) == topic.isEmpty()) {
            throw new IllegalArgumentException(name + (topic.isEmpty() ? " needs a topic" : " takes no topic"));
        }
        if (action.choices().isEmpty() ? !value.isEmpty() : !action.choices().contains(value)) {
            throw new IllegalArgumentException("the values of " + name + " are " + action.choices());
        }
        if (manner != Manner.ONCE
                && !(manner == Manner.BACKGROUND ? action.canRunInBackground() : action.isInterruptible())) {
            throw new IllegalArgumentException(name + " cannot have the manner " + PlanText.word(manner));
        }
    }

    PlanStep withPause(int seconds) {
        return new PlanStep(action, nodes, topic, value, manner, seconds);
    }

    boolean isHarmful() {
        return action.kind() == Action.Kind.FAULT
                || action.kind() == Action.Kind.LASTING_FAULT
                || action.kind() == Action.Kind.MISTAKE;
    }
}
