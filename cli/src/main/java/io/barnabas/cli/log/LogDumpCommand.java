package io.barnabas.cli.log;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.node.data.OfflineLogs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the contents of a log's files. */
@Command(
        name = "dump",
        description = {
            "Print the segments, batches, leader epochs, producers, snapshots and index entries of a log,"
                    + " one per line.",
            "Batches that exist only in the journal after a crash are printed after those of the segments,"
                    + " with source=journal.",
            "The command changes nothing. While a node has the files open, the index entries and the"
                    + " journal are skipped."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas log dump /var/lib/barnabas/partitions/0c4e2b7a-55c4-4ad1-9a44-d3f600000000",
            "  barnabas log dump 00000000000000000000.log --deep --from 1000 --to 1010"
        })
final class LogDumpCommand implements Runnable {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "DIR|FILE",
            description = "A segment file, a directory of segments, a partition's directory, or one of log.dirs.")
    private Path path;

    @Option(
            names = "--deep",
            description = "Also print the records. Keys and values that are not text are printed in hexadecimal.")
    private boolean deep;

    @Option(names = "--json", description = "Print each line as a JSON object, like --output json.")
    private boolean json;

    @Option(
            names = "--from",
            paramLabel = "OFFSET",
            defaultValue = "0",
            description = "Skip everything below this offset (default: ${DEFAULT-VALUE}).")
    private long from;

    @Option(
            names = "--to",
            paramLabel = "OFFSET",
            description = "Skip everything at or above this offset (default: the end of the log).")
    private @Nullable Long to;

    @Override
    public void run() {
        if (from < 0 || (to != null && to < from)) {
            throw new ParameterException(spec.commandLine(), "--from must be 0 or more, and --to no lower than --from");
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            OfflineLogs.at(path).dump(deep, from, to == null ? Long.MAX_VALUE : to, (kind, fields) -> {
                if (json || output.isJson()) {
                    Output.jsonLine(out, withKind(kind, fields));
                } else {
                    out.println(asText(kind, fields));
                }
            });
        } catch (IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private static String asText(String kind, Map<String, Object> fields) {
        StringBuilder line = new StringBuilder(kind);
        fields.forEach(
                (name, value) -> line.append(' ').append(name).append('=').append(oneLine(value)));
        return line.toString();
    }

    /** Returns a value on one line, quoted when it has blanks, since lines are split at blanks. */
    private static String oneLine(Object value) {
        if (!(value instanceof String text)) {
            return String.valueOf(value);
        }
        return text.isEmpty() || text.chars().anyMatch(c -> c <= ' ' || c == '"') ? quoted(text) : text;
    }

    private static String quoted(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, Object> withKind(String kind, Map<String, Object> fields) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("kind", kind);
        all.putAll(fields);
        return all;
    }
}
