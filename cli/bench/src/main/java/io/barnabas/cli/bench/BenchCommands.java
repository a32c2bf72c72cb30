package io.barnabas.cli.bench;

import io.barnabas.cli.shared.ModuleCommands;
import java.util.List;

/** The commands of {@code barnabas bench}. */
public final class BenchCommands implements ModuleCommands {

    @Override
    public String group() {
        return "bench";
    }

    @Override
    public List<Class<?>> commands() {
        return List.of(
                BenchProduceCommand.class,
                BenchConsumeCommand.class,
                BenchEndToEndCommand.class,
                BenchFailoverCommand.class,
                BenchMoveCommand.class,
                BenchPartitionsCommand.class,
                BenchMixedCommand.class,
                BenchTransactionsCommand.class,
                BenchStreamsCommand.class,
                BenchQueueCommand.class,
                BenchFindCommand.class,
                BenchLimitCommand.class,
                BenchCompareCommand.class,
                BenchLinkCommand.class,
                BenchDelayedCommand.class,
                BenchCommitsCommand.class,
                BenchRebalanceCommand.class,
                BenchCoordinatorCommand.class);
    }
}
