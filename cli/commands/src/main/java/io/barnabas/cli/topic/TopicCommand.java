package io.barnabas.cli.topic;

import io.barnabas.cli.records.ConsumeCommand;
import io.barnabas.cli.records.ProduceCommand;
import picocli.CommandLine.Command;

/** The group of topic commands. */
@Command(
        name = "topic",
        description = "Create, show, change and delete topics.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TopicCreateCommand.class,
            TopicListCommand.class,
            TopicDescribeCommand.class,
            TopicAlterCommand.class,
            TopicAddPartitionsCommand.class,
            TopicDeleteCommand.class,
            TopicUndeleteCommand.class,
            ProduceCommand.class,
            ConsumeCommand.class
        })
public final class TopicCommand {}
