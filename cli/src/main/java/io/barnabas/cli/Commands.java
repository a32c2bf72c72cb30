package io.barnabas.cli;

import io.barnabas.cli.access.AccessCommand;
import io.barnabas.cli.access.AclCommand;
import io.barnabas.cli.access.QuotaCommand;
import io.barnabas.cli.access.UserCommand;
import io.barnabas.cli.apply.ApplyCommand;
import io.barnabas.cli.apply.ExportCommand;
import io.barnabas.cli.balance.BalanceCommand;
import io.barnabas.cli.client.ClientCommands;
import io.barnabas.cli.config.ConfigCommand;
import io.barnabas.cli.delayed.DelayedCommand;
import io.barnabas.cli.demo.DemoCommand;
import io.barnabas.cli.follow.FollowCommand;
import io.barnabas.cli.group.GroupCommand;
import io.barnabas.cli.link.LinkCommands;
import io.barnabas.cli.log.LogCommand;
import io.barnabas.cli.node.ClusterCommand;
import io.barnabas.cli.partition.PartitionCommand;
import io.barnabas.cli.partition.PartitionTailCommand;
import io.barnabas.cli.profile.ProfileCommand;
import io.barnabas.cli.quorum.QuorumCommand;
import io.barnabas.cli.records.ConsumeCommand;
import io.barnabas.cli.records.FindCommand;
import io.barnabas.cli.records.GetCommand;
import io.barnabas.cli.records.ProduceCommand;
import io.barnabas.cli.records.TakeCommand;
import io.barnabas.cli.restore.RestoreCommand;
import io.barnabas.cli.schema.SchemaCommand;
import io.barnabas.cli.space.SpaceCommand;
import io.barnabas.cli.start.StartCommand;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.cli.table.TableCommand;
import io.barnabas.cli.top.AuditCommand;
import io.barnabas.cli.top.EventsCommand;
import io.barnabas.cli.top.StatusCommand;
import io.barnabas.cli.top.TopCommand;
import io.barnabas.cli.topic.TopicCommand;
import io.barnabas.cli.transaction.TransactionCommand;
import io.barnabas.cli.upgrade.UpgradeCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** The list of all commands. */
final class Commands {

    private static final List<Class<?>> ALL = List.of(
            DemoCommand.class,
            StartCommand.class,
            StatusCommand.class,
            EventsCommand.class,
            AuditCommand.class,
            TopCommand.class,
            ProfileCommand.class,
            ClusterCommand.class,
            BundleCommand.class,
            QuorumCommand.class,
            UpgradeCommand.class,
            NodeCommand.class,
            BalanceCommand.class,
            TopicCommand.class,
            ConfigCommand.class,
            ExportCommand.class,
            ApplyCommand.class,
            ProduceCommand.class,
            PartitionTailCommand.class,
            ConsumeCommand.class,
            TakeCommand.class,
            FindCommand.class,
            GetCommand.class,
            DelayedCommand.class,
            SchemaCommand.class,
            TableCommand.class,
            GroupCommand.class,
            TransactionCommand.class,
            PartitionCommand.class,
            UserCommand.class,
            AclCommand.class,
            QuotaCommand.class,
            SpaceCommand.class,
            ClientCommands.class,
            AccessCommand.class,
            LogCommand.class,
            FollowCommand.class,
            LinkCommands.class,
            RestoreCommand.class,
            StorageCommand.class,
            SetAsideCommand.class,
            ModuleGroup.Bench.class,
            ModuleGroup.Chaos.class,
            ManualCommand.class,
            CompletionCommand.class);

    private Commands() {}

    /** Returns only the command that the arguments begin with, if there is one: creating all of them takes as long as a node's start. */
    static List<Class<?>> neededFor(String... arguments) {
        return ALL.stream()
                .filter(command -> arguments.length > 0
                        && command.getAnnotation(Command.class).name().equals(arguments[0]))
                .findFirst()
                .<List<Class<?>>>map(List::of)
                .orElse(ALL);
    }
}
