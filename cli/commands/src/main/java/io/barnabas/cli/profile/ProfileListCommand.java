package io.barnabas.cli.profile;

import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Profile;
import io.barnabas.cli.shared.Profiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the profiles. */
@Command(
        name = "list",
        description = "List the profiles, and show which one is in use.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas profile list"})
final class ProfileListCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Override
    public void run() {
        Profiles profiles = new Profiles();
        Optional<String> inUse = profiles.nameInUse();
        List<Map<String, Object>> rows = new ArrayList<>();
        for (String name : profiles.names()) {
            Profile profile = profiles.get(name);
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("name", name);
            row.put("inUse", inUse.equals(Optional.of(name)));
            row.put("bootstrapServers", profile.bootstrap());
            row.put("clientConfig", profile.clientConfig().map(Path::toString).orElse(null));
            row.put("clusterId", profile.clusterId().orElse(null));
            rows.add(row);
        }
        output.rows(spec.commandLine().getOut(), rows);
        inUse.ifPresent(_ -> ProfileUseCommand.warnIfOverridden(spec.commandLine()));
    }
}
