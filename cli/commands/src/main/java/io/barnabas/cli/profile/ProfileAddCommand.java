package io.barnabas.cli.profile;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Profile;
import io.barnabas.cli.shared.Profiles;
import io.barnabas.cli.shared.Program;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores the connection options under a name, after they have worked once. */
@Command(
        name = "add",
        description =
                "Check that a cluster answers, and save its id, its addresses and the path of its login file as a profile.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas profile add local --bootstrap-server 127.0.0.1:9092",
            "  barnabas profile add prod --client-config admin.properties --use"
        })
final class ProfileAddCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "NAME", description = "The profile's name.")
    private String name;

    @Option(names = "--use", description = "Also use the profile from now on.")
    private boolean use;

    @Option(
            names = "--replace",
            description = "Replace the profile if it exists, as after a failover to another cluster.")
    private boolean replace;

    @Override
    public void run() {
        cluster.options().requireLoginInFile();
        cluster.loginFile()
                .filter(file -> Files.exists(file) && !Files.isRegularFile(file))
                .ifPresent(file -> {
                    throw new CommandFailedException(
                            file + " is not a regular file, so later commands could not read it");
                });
        String id;
        String servers = cluster.bootstrap();
        try (Admin admin = cluster.admin()) {
            id = cluster.get(admin.describeCluster().clusterId());
            // With a single address, the profile would fail together with that node.
            if (!servers.contains(",")) {
                servers = Stream.of((servers + "," + cluster.severalNodes(admin)).split(","))
                        .distinct()
                        .collect(Collectors.joining(","));
            }
        }
        Profile profile = new Profile(name, servers, cluster.loginFile(), Optional.ofNullable(id));
        if (replace) {
            new Profiles().replace(profile);
        } else {
            new Profiles().add(profile);
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("Added profile " + name + " for cluster " + id + " at " + profile.bootstrap());
        if (use) {
            ProfileUseCommand.use(profile, spec.commandLine());
        } else if (!new Profiles().nameInUse().equals(Optional.of(name))) {
            out.println("To use it, run '" + Program.line("barnabas profile use " + name) + "'");
        }
    }
}
