package io.barnabas.cli.start;

import io.barnabas.cli.quorum.Formatting;
import io.barnabas.net.node.data.ClusterId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a node until it is told to stop. */
@Command(
        name = "start",
        description = "Run a node in the foreground until it receives SIGTERM or Ctrl-C.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas node start --config node.properties",
            "  barnabas node start --config node.properties --format"
        })
public final class NodeStartCommand implements Runnable {

    /** The arguments with NUL between them; picocli takes values that begin with - or @ for something else. */
    private static final Pattern USUAL = Pattern.compile(
            "node\0start\0--config\0(?<config>[^-@\0][^\0]*)(?<format>\0--format(\0--cluster-id\0(?<id>[^-@\0][^\0]*))?)?");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The node's settings file, node.properties.")
    private Path config;

    @Option(
            names = "--format",
            description = "Format the data directories first if none is formatted, like 'quorum format"
                    + " --if-new'. Use this option only for the first start: later, an empty directory"
                    + " usually means that a disk is not mounted.")
    private boolean format;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = "With --format: the cluster id, as for 'quorum format'.")
    private @Nullable String clusterId;

    @Spec
    private CommandSpec spec;

    /**
     * Recognises the command as scripts write it, without picocli: its classes are too old for the AOT cache, and it would take a
     * quarter of a node's start. Empty for all other arguments, wrong ones too.
     */
    public static Optional<Runnable> ofUsualArguments(String... arguments) {
        Matcher usual = USUAL.matcher(String.join("\0", arguments));
        if (!usual.matches() || (usual.group("id") != null && !ClusterId.isValid(usual.group("id")))) {
            return Optional.empty();
        }
        return Optional.of(
                new NodeStart(Path.of(usual.group("config")), usual.group("format") != null, usual.group("id")));
    }

    @Override
    public void run() {
        if (clusterId != null && !format) {
            throw new ParameterException(spec.commandLine(), "--cluster-id needs --format");
        }
        Formatting.requireValid(spec, clusterId);
        new NodeStart(config, format, clusterId).run(spec.commandLine().getOut());
    }
}
