package io.barnabas.cli.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.WholeNumber;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads positions of a group from a file: the JSON that {@code group lag} prints, or a line for each partition with its
 * topic, number and offset, as Kafka's and Redpanda's tools export them. In a file of several groups each line begins with
 * its group.
 */
final class SavedPositions {

    /** A separator outside of quotes. */
    private static final Pattern COMMA = Pattern.compile("[,;](?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)");

    /** The titles of the columns, as spreadsheets keep them. */
    private static final Pattern TITLE = Pattern.compile("(?i)(group )?topic partition (current-?)?offset");

    private SavedPositions() {}

    /** @param group the group whose positions are read, where the file has those of several */
    static Map<TopicPartition, Long> read(Path file, String group) {
        try {
            String text = UserText.read(file);
            return text.stripLeading().startsWith("[") ? json(text) : lines(text, group);
        } catch (IOException | InvalidJsonException | IllegalArgumentException e) {
            throw new CommandFailedException("cannot read offsets from " + file + ": " + Failures.line(e), e);
        }
    }

    private static Map<TopicPartition, Long> json(String text) throws InvalidJsonException {
        Map<TopicPartition, Long> positions = new HashMap<>();
        for (JsonNode row : JsonText.read(text)) {
            if (!row.path("topic").isTextual() || !row.has("partition") || !row.has("committed")) {
                throw new IllegalArgumentException("a row is missing the field topic, partition or committed");
            }
            if (!row.get("committed").isNull()) {
                int partition = (int) WholeNumber.of("partition", row.get("partition"), 0, Integer.MAX_VALUE);
                add(
                        positions,
                        new TopicPartition(row.get("topic").asText(), partition),
                        WholeNumber.of("committed", row.get("committed"), 0, Long.MAX_VALUE));
            }
        }
        return positions;
    }

    private static void add(Map<TopicPartition, Long> positions, TopicPartition partition, long offset) {
        Long earlier = positions.put(partition, offset);
        if (earlier != null && earlier != offset) {
            throw new IllegalArgumentException(
                    PartitionRef.name(partition) + " has two offsets, " + earlier + " and " + offset);
        }
    }

    private static Map<TopicPartition, Long> lines(String text, String group) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        Set<String> others = new TreeSet<>();
        int width = 0;
        for (String line : text.lines().toList()) {
            List<String> fields = fields(line);
            if (fields.isEmpty() || TITLE.matcher(String.join(" ", fields)).matches()) {
                continue;
            }
            int before = fields.size() - 3;
            // A number with a comma in it would add a field, and the topic would be taken for a group.
            if (before < 0 || before > 1 || width != 0 && width != fields.size() || !areNumbers(fields)) {
                throw new IllegalArgumentException("'" + line.strip() + "' is not TOPIC,PARTITION,OFFSET");
            }
            width = fields.size();
            if (before == 0 || fields.getFirst().equals(group)) {
                add(
                        positions,
                        new TopicPartition(fields.get(before), Integer.parseInt(fields.get(before + 1))),
                        Long.parseLong(fields.getLast()));
            } else {
                others.add(fields.getFirst());
            }
        }
        if (positions.isEmpty() && !others.isEmpty()) {
            throw new IllegalArgumentException(
                    "the file has no offsets for group '" + group + "', only for " + String.join(", ", others));
        }
        return positions;
    }

    /** Splits a line at its separators; drops quotes, and the empty fields that spreadsheets leave at the end. */
    private static List<String> fields(String line) {
        String[] parts = COMMA.split(line, -1);
        List<String> fields = new ArrayList<>();
        for (String part : parts.length > 1 ? parts : line.strip().split("\\s+")) {
            fields.add(part.strip().replaceAll("^\"|\"$", "").strip());
        }
        while (!fields.isEmpty() && fields.getLast().isEmpty()) {
            fields.removeLast();
        }
        return fields;
    }

    private static boolean areNumbers(List<String> fields) {
        return fields.get(fields.size() - 2).matches("\\d{1,9}")
                && fields.getLast().matches("\\d{1,18}");
    }
}
