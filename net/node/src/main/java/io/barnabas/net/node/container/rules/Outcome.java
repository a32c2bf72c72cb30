package io.barnabas.net.node.container.rules;

import io.barnabas.net.node.data.ListedUsers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of translating a container's variables. */
public sealed interface Outcome {

    /** The lines to print first, whether the node starts or not. They have no values that may be secrets. */
    List<String> warnings();

    /** The node does not start, and nothing is written. The reason says what to change. */
    record Refused(List<String> warnings, String reason) implements Outcome {}

    /**
     * The node starts.
     *
     * @param settingsFile the file that the node, the health check and commands in the container read
     * @param secretFiles the texts to write by path, among them that of the settings file
     * @param markers the empty files to create
     * @param users empty when no users are listed, and none were at the last start
     * @param format whether this is the container's first start, which formats new directories
     * @param clusterId the id for formatting; it has not been checked
     */
    record Start(
            List<String> warnings,
            String settingsFile,
            Map<String, String> secretFiles,
            List<String> markers,
            Optional<Users> users,
            boolean format,
            Optional<String> clusterId,
            Serving serving)
            implements Outcome {}

    /**
     * The users that variables and JAAS entries list.
     *
     * @param directory the node's metadata directory
     * @param areRequired whether the node must not start without them, since it is new
     */
    record Users(ListedUsers listed, String directory, boolean areRequired) {}

    /**
     * The steps to take once the node serves.
     *
     * @param marker the empty file to create, which tells a restart from a first start
     * @param lines the lines that Testcontainers and others wait for in the log of a Kafka image
     */
    record Serving(String marker, List<String> lines) {}
}
