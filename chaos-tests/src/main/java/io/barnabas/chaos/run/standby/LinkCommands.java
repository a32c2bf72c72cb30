package io.barnabas.chaos.run.standby;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Barnabas;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs {@code barnabas link} in this process, which saves the start of a JVM, and logs each command with its output. A
 * command that fails throws {@link IllegalStateException}. For any thread.
 */
final class LinkCommands {

    private static final String LINK = "standby";
    private static final String TIMEOUT = Await.TIMEOUT.toSeconds() + "s";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path log;

    LinkCommands(Path log) {
        this.log = log;
    }

    /** The JSON of {@code link status}. */
    record Status(JsonNode json) {

        OptionalLong lagMs() {
            return number(json.required("lagMs"));
        }

        OptionalLong lagMs(String topic) {
            for (JsonNode one : json.required("topics")) {
                if (one.required("name").asText().equals(topic)) {
                    return number(one.required("lagMs"));
                }
            }
            return OptionalLong.empty();
        }
    }

    private record Result(String command, int exit, String out, String err) {

        Result succeeded() {
            if (exit != 0) {
                throw new IllegalStateException("'" + command + "' failed: " + err.strip());
            }
            return this;
        }

        JsonNode json() {
            try {
                return JSON.readValue(out, JsonNode.class);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("'" + command + "' printed no JSON: " + err.strip(), e);
            }
        }
    }

    void create(RoundSite standby, RoundSite source) {
        run(standby, "create", LINK, "--from", source.cluster().bootstrap()).succeeded();
    }

    /** Returns the status even if the link is behind, for which the command has the exit code 1. */
    Status status(RoundSite standby) {
        return new Status(run(standby, "status", LINK, "--output", "json").json());
    }

    /** Fails over, and returns the ends that the command reports. */
    Map<TopicPartition, Long> failover(RoundSite standby, boolean drain) {
        Result result = drain
                ? run(standby, "failover", LINK, "--drain", "--timeout", TIMEOUT, "--output", "json")
                : run(standby, "failover", LINK, "--yes", "--output", "json");
        JsonNode report = result.succeeded().json();
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (JsonNode one : report.required("partitions")) {
            TopicPartition partition = new TopicPartition(
                    one.required("topic").asText(), one.required("partition").asInt());
            number(one.required("end")).ifPresent(end -> ends.put(partition, end));
        }
        return ends;
    }

    /** Returns when the old source follows the new primary. */
    void reverse(RoundSite primary) {
        run(primary, "reverse", LINK, "--yes", "--timeout", TIMEOUT).succeeded();
    }

    private static OptionalLong number(JsonNode value) {
        return value.isNull() ? OptionalLong.empty() : OptionalLong.of(value.asLong());
    }

    private Result run(RoundSite site, String... arguments) {
        List<String> line = new ArrayList<>(List.of("link"));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--bootstrap-server", site.runningAddresses()));
        String[] words = line.toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Instant begun = Instant.now();
        int exit = Barnabas.commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        Result result = new Result("barnabas " + String.join(" ", line), exit, out.toString(), err.toString());
        append(begun + " " + result.command() + "\n" + err + out + Instant.now() + " exit code " + exit + "\n\n");
        return result;
    }

    private synchronized void append(String text) {
        try {
            Files.writeString(log, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + log, e);
        }
    }
}
