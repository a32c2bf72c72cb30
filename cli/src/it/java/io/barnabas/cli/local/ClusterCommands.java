package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Run;
import java.util.ArrayList;
import java.util.List;

/** Runs commands on the cluster of a test class, and reads what they print. */
abstract class ClusterCommands {

    static final ObjectMapper JSON = new ObjectMapper();

    /** The cluster's addresses, once it serves. */
    static String bootstrap;

    static Run barnabas(String input, String line) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.addAll(List.of("--bootstrap-server", bootstrap));
        return Run.with(input, arguments.toArray(String[]::new));
    }

    static String succeed(String line) {
        Run run = barnabas("", line);
        // A move that is slow shows its progress.
        assertThat(run.err().replaceAll("(?m)^Moving [^\n]*: \\d+ %[^\n]*\n", ""))
                .as(line)
                .isEmpty();
        assertThat(run.exit()).as(line).isZero();
        return run.out();
    }

    static JsonNode json(String line) throws Exception {
        return JSON.readTree(succeed(line + " --output json"));
    }

    static List<JsonNode> records(String line) throws Exception {
        List<JsonNode> records = new ArrayList<>();
        for (String record : succeed(line + " --output json").lines().toList()) {
            records.add(JSON.readTree(record));
        }
        return records;
    }
}
