package io.barnabas.cli.profile;

import io.barnabas.cli.shared.Profiles;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Removes a profile. */
@Command(
        name = "remove",
        description = "Remove a profile. Its cluster and its login file are not changed.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas profile remove staging"})
final class ProfileRemoveCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The profile's name.")
    private String name;

    @Override
    public void run() {
        Profiles profiles = new Profiles();
        boolean wasInUse = profiles.nameInUse().equals(Optional.of(name));
        profiles.remove(name);
        spec.commandLine()
                .getOut()
                .println("Removed profile " + name + (wasInUse ? "; commands now use no profile" : ""));
    }
}
