package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes quotas. */
@Command(
        name = "unset",
        description = "Remove quotas.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quota unset user:anna produce"})
final class QuotaUnsetCommand extends ClientCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "WHO",
            converter = Payer.Converter.class,
            description = "The quota entity, as for 'quota set'.")
    private Payer payer;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "LIMIT", description = Limits.HELP)
    private List<String> limits;

    @Override
    public void run() {
        Limits.apply(
                cluster,
                payer,
                limits.stream().map(limit -> Limits.change(limit, null)).toList());
        spec.commandLine().getOut().println(payer + ": removed " + String.join(", ", limits));
    }
}
