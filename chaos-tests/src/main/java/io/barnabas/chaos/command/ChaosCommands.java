package io.barnabas.chaos.command;

import io.barnabas.cli.shared.ModuleCommands;
import java.util.List;

/** The commands of {@code barnabas chaos}. */
public final class ChaosCommands implements ModuleCommands {

    @Override
    public String group() {
        return "chaos";
    }

    @Override
    public List<Class<?>> commands() {
        return List.of(
                ChaosRunCommand.class,
                ChaosListCommand.class,
                ChaosReplayCommand.class,
                ChaosAttackCommand.class,
                ChaosStandbyCommand.class);
    }
}
