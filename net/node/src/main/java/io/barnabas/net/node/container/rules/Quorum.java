package io.barnabas.net.node.container.rules;

import io.barnabas.net.node.settings.KafkaBroker;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The voters of the metadata quorum, completed as Kafka's images do. Says what to change where a cluster has another shape here.
 *
 * @param voters {@code ID@HOST:PORT} with commas between
 * @param isAlone whether no voters are given, so that the node is a cluster of its own
 * @param ifControllersOnly on a broker that does not vote: the change to make if the voters are only controllers
 */
record Quorum(String voters, boolean isAlone, Optional<String> ifControllersOnly) {

    private static final String VOTERS = "controller.quorum.voters";
    private static final int USUAL_CONTROLLER_PORT = 9093;

    static void requireBroker(Settings settings) {
        if (settings.broker().isControllerOnly()) {
            throw new RefusalException(
                    "Barnabas has no controller-only nodes: remove these services and the depends_on entries"
                            + " that refer to them, and set " + settings.variableOf(VOTERS)
                            + " of each broker to the list of brokers, as shown in their logs");
        }
    }

    /** Sets the voters, and adds the controller's listener if it is missing. */
    static Quorum complete(Environment environment, Settings settings, Storage storage, Listeners listeners) {
        KafkaBroker broker = settings.broker();
        String initial = takeInitialControllers(settings);
        String given = Listeners.withoutSpaces(broker.listedVoters().orElse(initial));
        Optional<String> ownPort = portOf(settings.nodeId(), given);
        if (broker.isBrokerOnly() && ownPort.isEmpty()) {
            String advice = "remove those services and the depends_on entries that refer to them, and "
                    + adviceOnVoters(settings, listeners);
            if (given.isEmpty()) {
                throw new RefusalException(
                        "this broker has no voters, and Barnabas has no controller-only nodes: " + advice);
            }
            return new Quorum(given, false, Optional.of(advice));
        }
        if (given.isEmpty()) {
            checkSingleNode(environment, settings, storage, listeners);
        }
        if (listeners.controllerAddress().isEmpty() && !broker.isBrokerOnly()) {
            listeners.addController(ownPort.orElse(Integer.toString(listeners.freePort(USUAL_CONTROLLER_PORT, 1))));
        }
        String voters = given;
        if (voters.isEmpty()) {
            voters = broker.voterAtBootstrapServer()
                    .orElse(settings.nodeId() + "@localhost:"
                            + listeners.controllerAddress().orElseThrow().port());
        }
        settings.putDefault(VOTERS, voters);
        return new Quorum(voters, given.isEmpty(), Optional.empty());
    }

    /** Bitnami's list of voters has a directory's id after each port. */
    private static String takeInitialControllers(Settings settings) {
        StringJoiner voters = new StringJoiner(",");
        for (String entry : settings.take("initial.controllers").split(",", -1)) {
            if (!entry.isBlank()) {
                voters.add(entry.contains(":") ? entry.substring(0, entry.lastIndexOf(':')) : entry);
            }
        }
        return voters.toString();
    }

    private static Optional<String> portOf(String nodeId, String voters) {
        Matcher voter = Pattern.compile("," + Pattern.quote(nodeId) + "@[^,]*:([0-9]+),")
                .matcher("," + voters + ",");
        return voter.find() ? Optional.of(voter.group(1)) : Optional.empty();
    }

    /** Keeps the nodes of what was meant as one cluster from becoming a cluster each, unnoticed. */
    private static void checkSingleNode(
            Environment environment, Settings settings, Storage storage, Listeners listeners) {
        if (settings.broker().hasSeveralBootstrapServers()) {
            throw new RefusalException("the bootstrap servers do not include node ids: set "
                    + settings.variableOf(VOTERS) + " to the same servers, as a comma-separated list of ID@HOST:PORT");
        }
        if (!settings.has("zookeeper.connect")) {
            return;
        }
        String advice = adviceOnVoters(settings, listeners);
        for (String key : List.of("default.replication.factor", "offsets.topic.replication.factor")) {
            if (!settings.get(key, "1").equals("1") && storage.isNewNode()) {
                throw new RefusalException(key + "=" + settings.get(key)
                        + " needs several brokers, but Barnabas does not use ZooKeeper to discover them: " + advice);
            }
        }
        environment.warn("ZooKeeper is not used, so this node forms a single-node cluster; if there are more brokers, "
                + advice);
    }

    /** Describes the setting that makes the brokers the voters, with this node's entry. */
    static String adviceOnVoters(Settings settings, Listeners listeners) {
        Address address = listeners.advertised(listeners.betweenBrokers());
        return "set " + settings.variableOf(VOTERS)
                + " of each broker to a comma-separated list of all brokers as ID@HOST:PORT (this broker is "
                + settings.nodeId() + "@" + address.host() + ":" + listeners.freePort(address.nextPort(), 1) + ")";
    }

    boolean isOnlyVoter(String nodeId) {
        return !voters.contains(",") && voters.startsWith(nodeId + "@");
    }
}
