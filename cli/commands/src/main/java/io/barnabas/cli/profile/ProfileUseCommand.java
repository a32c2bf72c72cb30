package io.barnabas.cli.profile;

import io.barnabas.cli.shared.Profile;
import io.barnabas.cli.shared.Profiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Chooses the profile of later commands. */
@Command(
        name = "use",
        description = "Use a profile for all later commands of this user, in every terminal.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas profile use prod", "  barnabas profile use --none"})
final class ProfileUseCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The profile's name.")
    private @Nullable String name;

    @Option(names = "--none", description = "Use no profile, so that commands connect to 127.0.0.1:9092.")
    private boolean none;

    @Override
    public void run() {
        if (none == (name != null)) {
            throw new ParameterException(spec.commandLine(), "specify either the name of a profile or --none");
        }
        if (name == null) {
            new Profiles().useNone();
            spec.commandLine().getOut().println("Commands now use no profile");
        } else {
            use(new Profiles().get(name), spec.commandLine());
        }
    }

    static void use(Profile profile, CommandLine command) {
        new Profiles().use(profile);
        command.getOut().println("Commands now use profile " + profile.name() + ": " + profile.bootstrap());
        warnIfOverridden(command);
    }

    static void warnIfOverridden(CommandLine command) {
        String variable = System.getenv("BARNABAS_BOOTSTRAP");
        if (variable != null && !variable.isEmpty()) {
            command.getErr()
                    .println("warning: in this shell, commands ignore the profile and connect to " + variable
                            + "; run 'unset BARNABAS_BOOTSTRAP'");
        }
    }
}
