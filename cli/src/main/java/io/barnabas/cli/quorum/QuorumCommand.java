package io.barnabas.cli.quorum;

import io.barnabas.cli.voter.QuorumAddVoterCommand;
import io.barnabas.cli.voter.QuorumConfirmSettingsCommand;
import io.barnabas.cli.voter.QuorumRemoveVoterCommand;
import io.barnabas.cli.voter.QuorumStatusCommand;
import io.barnabas.cli.voter.QuorumTransferCommand;
import picocli.CommandLine.Command;

/** The group of quorum commands. */
@Command(
        name = "quorum",
        description = "Format, start, stop and recover a cluster, and manage the voters of its metadata quorum.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            QuorumBootstrapCommand.class,
            QuorumStopCommand.class,
            QuorumStatusCommand.class,
            QuorumFormatCommand.class,
            QuorumSecureCommand.class,
            QuorumJoinTokenCommand.class,
            QuorumRenewCertificateCommand.class,
            QuorumReplaceCaCommand.class,
            QuorumAddVoterCommand.class,
            QuorumRemoveVoterCommand.class,
            QuorumTransferCommand.class,
            QuorumRecoverCommand.class,
            QuorumRejoinCommand.class,
            QuorumConfirmSettingsCommand.class
        })
public final class QuorumCommand {}
