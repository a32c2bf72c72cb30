package io.barnabas.net.node.settings;

import io.barnabas.net.common.text.PropertiesText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings in a node's file that a new node of the same cluster needs too. Without them it would, for example, give
 * topics other segments and numbers of partitions than the other nodes do.
 *
 * @param copied the settings that the new node takes over
 * @param withheld the names of those that the operator has to copy, since they are secret or depend on files
 */
public record SharedSettings(SortedMap<String, String> copied, List<String> withheld) {

    /** Settings of one node or its machine. */
    private static final Pattern OWN = Pattern.compile(String.join(
            "|",
            "node\\.id",
            "broker\\.rack",
            "(metadata\\.)?log\\.dirs?",
            "quorum\\.voters",
            "(partition\\.)?raft\\..*",
            "(advertised\\.|insecure\\.)?listeners",
            "listener\\.security\\.protocol\\.map",
            "(http|schema\\.registry)\\.listener",
            "http\\.allowed\\.hosts",
            "num\\.(lanes|network\\.threads)",
            "create\\.topics"));

    private static final Pattern OF_LISTENERS = Pattern.compile("(ssl|sasl|listener\\.name)\\..*");

    /** Divides the settings of a node's file. */
    public static SharedSettings of(Map<String, String> file) {
        SortedMap<String, String> copied = new TreeMap<>();
        List<String> withheld = new ArrayList<>();
        new TreeMap<>(file).forEach((name, value) -> {
            if (OWN.matcher(name).matches()) {
                return;
            }
            if (OF_LISTENERS.matcher(name).matches() || PropertiesText.isSecret(name)) {
                withheld.add(name);
            } else {
                copied.put(name, value);
            }
        });
        return new SharedSettings(copied, withheld);
    }
}
