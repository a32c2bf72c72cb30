package io.barnabas.cli.bench;

import picocli.CommandLine.Command;

/** The group of benchmark commands. */
@Command(
        name = "bench",
        description = "Benchmark a Barnabas cluster, or any other cluster that speaks the Kafka protocol.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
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
            BenchCoordinatorCommand.class
        })
public final class BenchCommand {}
