package io.barnabas.net.node.container.rules;

import io.barnabas.net.node.data.ListedUsers;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Takes the users of JAAS entries and of {@code KAFKA_CLIENT_USERS} out of the settings, so that no file has their passwords. */
final class Logins {

    private static final String USERS = "client.users";
    private static final String PASSWORDS = "client.passwords";
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String JAAS_OPTION = "-Djava.security.auth.login.config=";

    private final Environment environment;
    private final Settings settings;
    private final Storage storage;

    Logins(Environment environment, Settings settings, Storage storage) {
        this.environment = environment;
        this.settings = settings;
        this.storage = storage;
    }

    Optional<Outcome.Users> takeUsers() {
        List<String> listeners = settings.broker().listenersWithLogins();
        if (listeners.isEmpty()) {
            if (!(settings.take(USERS) + settings.take(PASSWORDS)).isEmpty()) {
                environment.warn("KAFKA_CLIENT_USERS and KAFKA_CLIENT_PASSWORDS have no effect: no listener has SASL,"
                        + " so clients need no password");
            }
            return Optional.empty();
        }
        if (settings.isForBitnami()) {
            settings.putDefault(MECHANISMS, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        }
        Properties lists = takeLists();
        boolean fileHasUsers = !jaasFile().isEmpty()
                && environment.readText(jaasFile(), "KAFKA_OPTS").contains("user_");
        boolean hadUsers = environment.container().exists(storage.metadataDirectory() + "/" + ListedUsers.FILE);
        if (lists.isEmpty() && !fileHasUsers && !hadUsers) {
            warnOfNoUsers(listeners.getFirst());
            return Optional.empty();
        }
        if (settings.broker().commonMechanisms().isEmpty()) {
            storage.refuseNewNode(
                    "the listed users are not created, because they could authenticate on every SASL listener:"
                            + " configure the same mechanisms for all SASL listeners");
            return Optional.empty();
        }
        return read(lists, listeners);
    }

    private Properties takeLists() {
        Properties lists = new Properties();
        for (String key : settings.keys()) {
            if (key.equals(USERS)
                    || key.equals(PASSWORDS)
                    || (key.startsWith("listener.name.") && key.endsWith(".plain.sasl.jaas.config"))) {
                lists.setProperty(key, settings.take(key));
            }
        }
        return lists;
    }

    /** The JAAS file that the JVM options name; empty when they name none. */
    private String jaasFile() {
        String file = "";
        for (String option : environment.jvmOptions().split(" ", -1)) {
            if (option.startsWith(JAAS_OPTION)) {
                file = option.substring(JAAS_OPTION.length());
            }
        }
        return file;
    }

    private void warnOfNoUsers(String listener) {
        String mechanisms = settings.get(MECHANISMS);
        if (storage.isNewNode() && !mechanisms.contains("GSSAPI") && !mechanisms.contains("OAUTHBEARER")) {
            environment.warn("no user could authenticate on " + listener
                    + " of a new cluster: set KAFKA_CLIENT_USERS and KAFKA_CLIENT_PASSWORDS to comma-separated lists");
        }
    }

    private Optional<Outcome.Users> read(Properties lists, List<String> listeners) {
        try {
            ListedUsers users = ListedUsers.of(lists, environment.container().jaasFile(), listeners);
            return Optional.of(new Outcome.Users(users, storage.metadataDirectory(), storage.isNewNode()));
        } catch (SecurityException e) {
            // The parser's message may quote a password.
            storage.refuseNewNode(jaasFile() + " is not a valid JAAS file; expected KafkaServer { MODULE required"
                    + " user_NAME=\"PASSWORD\"; };");
        } catch (IllegalArgumentException e) {
            storage.refuseNewNode(String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }
}
