package io.barnabas.net.node.data;

import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/**
 * The users that a Kafka broker's settings list with their passwords: in JAAS entries for PLAIN, or in Bitnami's
 * {@code client.users}. They become users of the cluster by way of {@link FirstUsers}.
 */
public final class ListedUsers {

    /** The file with the names that were listed at the last start. */
    public static final String FILE = "listed-users";

    private static final String OPTION = "user_";
    private static final String SERVER = "KafkaServer";

    private final Map<String, String> passwords;

    private ListedUsers(Map<String, String> passwords) {
        this.passwords = passwords;
    }

    /**
     * Reads the users of the listeners with SASL.
     *
     * @throws IllegalArgumentException when a list is malformed, or listeners have different users; it says what to change
     */
    public static ListedUsers of(Properties settings, Configuration jaasFile, List<String> listeners) {
        Map<String, String> passwords = usersOf(listeners.getFirst(), settings, jaasFile);
        for (String listener : listeners) {
            if (!usersOf(listener, settings, jaasFile).equals(passwords)) {
                throw new IllegalArgumentException(
                        "every user can authenticate on every SASL listener: give the JAAS entries of "
                                + listeners.getFirst() + " and " + listener + " the same users and passwords");
            }
        }
        passwords.putAll(clientUsers(settings));
        passwords.forEach((user, password) -> {
            if (user.isEmpty() || password.isEmpty()) {
                throw new IllegalArgumentException("the user '" + user + "' needs a name and a password");
            }
        });
        return new ListedUsers(passwords);
    }

    /** The passwords by user. */
    public Map<String, String> passwords() {
        return Map.copyOf(passwords);
    }

    private static Map<String, String> usersOf(String listener, Properties settings, Configuration jaasFile) {
        String name = listener.toLowerCase(Locale.ROOT);
        String own = dotted("listener.name." + name + ".plain." + SaslConfigs.SASL_JAAS_CONFIG);
        List<AppConfigurationEntry> entries = settings.stringPropertyNames().stream()
                .filter(key -> dotted(key).equals(own))
                .findFirst()
                .map(key -> parse(key, settings.getProperty(key)))
                .or(() -> Optional.ofNullable(jaasFile.getAppConfigurationEntry(name + "." + SERVER))
                        .map(List::of))
                .or(() -> Optional.ofNullable(jaasFile.getAppConfigurationEntry(SERVER))
                        .map(List::of))
                .orElse(List.of());
        Map<String, String> passwords = new TreeMap<>();
        entries.stream()
                .filter(entry -> entry.getLoginModuleName().endsWith(".PlainLoginModule"))
                .flatMap(entry -> entry.getOptions().entrySet().stream())
                .filter(option -> option.getKey().startsWith(OPTION))
                .forEach(option ->
                        passwords.put(option.getKey().substring(OPTION.length()), String.valueOf(option.getValue())));
        return passwords;
    }

    /** A key as it comes from a variable, in which a listener's underscores and hyphens may have become dots. */
    private static String dotted(String key) {
        return key.replace('_', '.').replace('-', '.');
    }

    private static List<AppConfigurationEntry> parse(String key, String entry) {
        try {
            return JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(entry)))
                    .configurationEntries();
        } catch (IllegalArgumentException | KafkaException e) {
            // The parser's message may quote a password.
            throw new IllegalArgumentException(
                    key + " is not a valid JAAS entry; expected MODULE required user_NAME=\"PASSWORD\";"
                            + " including the semicolon",
                    e);
        }
    }

    private static Map<String, String> clientUsers(Properties settings) {
        List<String> secrets = items(settings.getProperty("client.passwords", ""));
        // Bitnami's default name; its default password is known to everybody, and is not taken.
        List<String> users = items(settings.getProperty("client.users", secrets.isEmpty() ? "" : "user"));
        if (users.size() != secrets.size()) {
            throw new IllegalArgumentException(
                    "KAFKA_CLIENT_PASSWORDS needs one password for each user in KAFKA_CLIENT_USERS,"
                            + " separated by commas, spaces or semicolons: it has " + secrets.size() + " for "
                            + users.size());
        }
        Map<String, String> passwords = new TreeMap<>();
        for (int i = 0; i < users.size(); i++) {
            passwords.put(users.get(i), secrets.get(i));
        }
        return passwords;
    }

    private static List<String> items(String list) {
        return Stream.of(list.split("[,;\\s]", -1))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /**
     * Leaves the users for the next start of the node. Those that were listed before and are no longer get a password that
     * nobody knows: in Kafka they could not log in any more either.
     */
    public void leaveIn(Path metadataDirectory) throws IOException {
        Map<String, String> changes = new TreeMap<>(passwords);
        Path listed = metadataDirectory.resolve(FILE);
        for (String user : read(listed).stringPropertyNames()) {
            changes.putIfAbsent(user, UUID.randomUUID().toString());
        }
        if (changes.isEmpty()) {
            return;
        }
        Path pending = metadataDirectory.resolve(FirstUsers.FILE);
        Properties credentials = read(pending);
        for (Map.Entry<String, String> change : changes.entrySet()) {
            // The file has one user after each call.
            FirstUsers.add(metadataDirectory, change.getKey(), change.getValue());
            credentials.putAll(read(pending));
        }
        write(pending, credentials);
        write(listed, names(passwords.keySet()));
    }

    private static Properties names(Collection<String> users) {
        Properties names = new Properties();
        users.forEach(user -> names.setProperty(user, ""));
        return names;
    }

    private static Properties read(Path file) throws IOException {
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
        }
        return properties;
    }

    private static void write(Path file, Properties properties) throws IOException {
        StringWriter text = new StringWriter();
        properties.store(text, null);
        DurableFile.replaceSecret(file, text.toString());
    }
}
