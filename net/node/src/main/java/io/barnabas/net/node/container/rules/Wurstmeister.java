package io.barnabas.net.node.container.rules;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the variables that only the image wurstmeister/kafka has: commands that find a setting's value, and topics to create. */
final class Wurstmeister {

    private static final String TOPICS = "create.topics";
    private static final String TOPICS_VARIABLE = "KAFKA_CREATE_TOPICS";
    private static final Pattern ON_ALL_INTERFACES = Pattern.compile("(^|[, ])PLAINTEXT://(0\\.0\\.0\\.0)?:");
    private static final Pattern REPLICATED_TOPIC = Pattern.compile("([^:]+):[0-9]+:0*([2-9]|[1-9][0-9]+)(:.*)?");

    private final Environment environment;
    private final Settings settings;
    private final Commands commands;

    Wurstmeister(Environment environment, Settings settings, Commands commands) {
        this.environment = environment;
        this.settings = settings;
        this.commands = commands;
    }

    /** Runs the commands for the settings that are not given, and writes the list of topics with commas. */
    void completeSettings() {
        // -1 asked ZooKeeper for an id.
        if (settings.get("broker.id").equals("-1")) {
            settings.take("broker.id");
        }
        if (commands.isSet(Commands.BROKER_ID) && !settings.has("broker.id") && !settings.has("node.id")) {
            String id = commands.output(Commands.BROKER_ID);
            if (!id.matches("[0-9]{1,9}")) {
                throw new RefusalException(Commands.BROKER_ID + " printed '" + id
                        + "', which is not a node id; expected a whole number of 0 or more");
            }
            settings.put("broker.id", Integer.toString(Integer.parseInt(id)));
        }
        if (commands.isSet(Commands.RACK) && !settings.has("broker.rack")) {
            settings.put("broker.rack", commands.output(Commands.RACK));
        }
        if (commands.isSet(Commands.HOSTNAME)
                && !settings.has(AdvertisedHost.HOST)
                && !settings.has(Listeners.ADVERTISED)
                && ON_ALL_INTERFACES
                        .matcher(settings.get(Listeners.BOUND, "PLAINTEXT://:"))
                        .find()) {
            settings.put(AdvertisedHost.HOST, commands.output(Commands.HOSTNAME));
            settings.setOrigin(AdvertisedHost.HOST, Commands.HOSTNAME);
        }
        separateTopics();
    }

    /** Each character of the separator separates. */
    private void separateTopics() {
        // Outside YAML's double quotes, \n arrives as two characters.
        String separators = environment
                .variable("KAFKA_CREATE_TOPICS_SEPARATOR")
                .replace("\\n", "\n")
                .replace("\\t", "\t");
        if (separators.isEmpty() || !settings.comesFrom(TOPICS, TOPICS_VARIABLE)) {
            return;
        }
        // The variable still has its line breaks.
        String topics = commands.valueOf(TOPICS_VARIABLE);
        for (int i = 0; i < separators.length(); i++) {
            topics = topics.replace(separators.charAt(i), ',');
        }
        settings.putText(TOPICS, topics);
    }

    /** Refuses what cannot work here, and names what is done differently. */
    void check(Mounts mounts, Storage storage, Listeners listeners, Quorum quorum) {
        if (!environment.variable("CUSTOM_INIT_SCRIPT").isEmpty()) {
            storage.refuseNewNode(
                    "CUSTOM_INIT_SCRIPT is not run, because the node does not read Kafka's files: use KAFKA_*"
                            + " variables for settings, and run other steps in the service's command before start-kafka.sh");
        }
        if (quorum.isAlone()) {
            for (String entry : Listeners.withoutSpaces(settings.get(TOPICS)).split(",", -1)) {
                Matcher topic = REPLICATED_TOPIC.matcher(entry);
                if (topic.matches()) {
                    storage.refuseNewNode(TOPICS_VARIABLE + " gives topic '" + topic.group(1) + "' " + topic.group(2)
                            + " replicas, but this is a single-node cluster: use 1 replica, or "
                            + Quorum.adviceOnVoters(settings, listeners));
                }
            }
        }
        if (listeners.isPortAssumed()) {
            for (String point : mounts.points()) {
                if (point.endsWith("/docker.sock")) {
                    environment.warn("the image does not ask Docker for the published port, so "
                            + listeners.advertised(Listeners.PLAINTEXT)
                            + " is advertised to clients; if you publish another port, set KAFKA_ADVERTISED_PORT");
                }
            }
        }
    }
}
