package io.barnabas.cli.secure;

import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.ListenerProtocols;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.config.SecurityKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out the settings that make a node secure, and merges them with those of its file. It takes the values as they are written, so
 * that a placeholder stays one.
 */
final class SecureSettings {

    static final String ANONYMOUS = "User:ANONYMOUS";

    private static final String SECURE = "SASL_SSL";
    private static final String PLACEHOLDER = "${";
    private static final Pattern HOST_AND_PORT = Pattern.compile("://(.*?):(\\d+|\\$\\{[^}]*})$");
    private static final String BETWEEN_BROKERS = "inter.broker.listener.name";
    private static final String LISTENERS = NodeKeys.LISTENERS.name();
    private static final String ADVERTISED = NodeKeys.ADVERTISED_LISTENERS.name();

    private final Map<String, String> present;
    private final Map<String, String> changes = new LinkedHashMap<>();

    private SecureSettings(Map<String, String> present) {
        this.present = present;
    }

    /**
     * Returns the settings that have to be added or changed.
     *
     * @param identity the path of the node's certificate and key
     * @param authority the path of the CA's certificate
     */
    static Map<String, String> changes(Map<String, String> present, String identity, String authority) {
        SecureSettings secure = new SecureSettings(present);
        secure.listeners();
        secure.keyStore(identity);
        secure.mechanisms();
        secure.access();
        secure.removeAnonymous();
        secure.raft(identity, authority);
        return secure.changes;
    }

    /**
     * Returns the settings with which a node serves secure clients and nodes beside those that it has. Whatever it has not enforced
     * so far becomes pending, and nothing else.
     *
     * @param port that of the new listener, unless there is one with TLS and logins already
     */
    static Map<String, String> beside(
            Map<String, String> present, Set<Safeguard> missing, int port, String identity, String authority) {
        SecureSettings secure = new SecureSettings(present);
        secure.addListener(port);
        secure.keyStore(identity);
        secure.mechanisms();
        secure.access();
        if (missing.contains(Safeguard.ACLS)) {
            secure.removeAnonymous();
        }
        if (!present.containsKey(SecurityKeys.RAFT_TRUSTED.name())) {
            secure.raft(identity, authority);
        }
        if (!missing.isEmpty()) {
            secure.set(SecurityKeys.PENDING.name(), Safeguard.words(missing));
        }
        return secure.changes;
    }

    /** The changes of a file. */
    record Edit(Map<String, String> changed, Set<String> removed) {

        boolean isEmpty() {
            return changed.isEmpty() && removed.isEmpty();
        }
    }

    /** Returns the changes after which a node enforces everything, and no longer has these listeners. */
    static Edit finished(Map<String, String> present, List<String> open) {
        SecureSettings secure = new SecureSettings(present);
        secure.removeAnonymous();
        for (String key : List.of(LISTENERS, ADVERTISED)) {
            if (secure.namesIn(key).stream().anyMatch(open::contains)) {
                secure.set(
                        key,
                        secure.entriesIn(key)
                                .filter(entry -> !open.contains(nameOf(entry)))
                                .collect(Collectors.joining(",")));
            }
        }
        Set<String> removed =
                new TreeSet<>(List.of(SecurityKeys.PENDING.name(), SecurityKeys.INSECURE_LISTENERS.name()));
        if (secure.namesIn(BETWEEN_BROKERS).stream().anyMatch(open::contains)) {
            removed.add(BETWEEN_BROKERS);
        }
        open.forEach(listener -> removed.addAll(secure.keysOf(listener)));
        removed.retainAll(present.keySet());
        return new Edit(secure.changes, removed);
    }

    private void keyStore(String identity) {
        if (!present.containsKey(SecurityKeys.KEY_STORE.name())) {
            set("ssl.keystore.type", "PEM");
            set(SecurityKeys.KEY_STORE.name(), identity);
        }
    }

    private void raft(String identity, String authority) {
        set(SecurityKeys.RAFT_CERTIFICATE_CHAIN.name(), identity);
        set(SecurityKeys.RAFT_PRIVATE_KEY.name(), identity);
        set(SecurityKeys.RAFT_TRUSTED.name(), authority);
    }

    /** Adds SASL_SSL with the hosts of the first listener. It comes last, so that HTTP keeps a certificate that it has. */
    private void addListener(int port) {
        if (namesIn(LISTENERS).stream().map(this::protocolOf).anyMatch(SECURE::equals)) {
            return;
        }
        String first = namesIn(LISTENERS).getFirst();
        for (String key : List.of(LISTENERS, ADVERTISED)) {
            entriesIn(key)
                    .filter(entry -> nameOf(entry).equals(first))
                    .findFirst()
                    .ifPresent(entry -> {
                        Matcher address = HOST_AND_PORT.matcher(entry);
                        if (!address.find()) {
                            throw hiddenByPlaceholder(key);
                        }
                        set(key, textOf(key).orElseThrow() + "," + SECURE + "://" + address.group(1) + ":" + port);
                    });
        }
    }

    /** Turns a listener that is named after an unencrypted protocol into SASL_SSL, unless that name is taken. */
    private void listeners() {
        List<String> names = namesIn(LISTENERS);
        if (!names.contains(SECURE)) {
            Stream.of("PLAINTEXT", "SASL_PLAINTEXT")
                    .filter(name -> names.contains(name) && protocolOf(name).equals(name))
                    .findFirst()
                    .ifPresent(this::rename);
        }
    }

    private List<String> keysOf(String listener) {
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        return present.keySet().stream()
                .filter(key -> key.toLowerCase(Locale.ROOT).startsWith(prefix))
                .sorted()
                .toList();
    }

    private void rename(String listener) {
        List<String> own = keysOf(listener);
        if (!own.isEmpty()) {
            throw new CommandFailedException(
                    "nothing was changed: the listener " + listener + " would become " + SECURE + ", and lose "
                            + String.join(" and ", own) + "; rename it to " + SECURE + " in all settings first");
        }
        Pattern name = Pattern.compile("(^|,)(\\s*)" + listener + "(?=://|\\s*$)", Pattern.CASE_INSENSITIVE);
        for (String key : List.of(LISTENERS, ADVERTISED, BETWEEN_BROKERS)) {
            if (namesIn(key).contains(listener)) {
                set(key, name.matcher(textOf(key).orElseThrow()).replaceAll("$1$2" + SECURE));
            }
        }
    }

    /** Enables SCRAM and PLAIN unless the file sets mechanisms. Nodes reject the SCRAM of librdkafka before 2.6.1, as Kafka does. */
    private void mechanisms() {
        String key = SecurityKeys.MECHANISMS.name();
        if (present.keySet().stream().noneMatch(name -> name.endsWith(key))
                && namesIn(LISTENERS).stream()
                        .noneMatch(name -> protocolOf(name).equals("SASL_PLAINTEXT"))) {
            set(key, "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN");
        }
    }

    private void access() {
        String authorizer = SecurityKeys.AUTHORIZER.name();
        requireNoPlaceholder(authorizer, textOf(authorizer).orElse(""));
        set(authorizer, SecurityKeys.STANDARD_AUTHORIZER);
        String admin = "User:" + ClientSettings.ADMIN;
        String users = textOf(SecurityKeys.SUPER_USERS.name()).orElse("");
        if (!SecurityKeys.superUsers(users).contains(admin)) {
            set(
                    SecurityKeys.SUPER_USERS.name(),
                    users.isEmpty() || users.endsWith(";") ? users + admin : users + ";" + admin);
        }
    }

    /** Every client of a listener without logins is this user. */
    private void removeAnonymous() {
        String key = SecurityKeys.SUPER_USERS.name();
        textOf(key).ifPresent(users -> set(key, users.replaceAll("(?<=^|;)\\s*" + ANONYMOUS + "\\s*(;|$)", "")));
    }

    private Stream<String> entriesIn(String key) {
        return textOf(key).stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(String::strip);
    }

    private static String nameOf(String entry) {
        return entry.split("://", 2)[0].strip().toUpperCase(Locale.ROOT);
    }

    private List<String> namesIn(String key) {
        return entriesIn(key)
                .map(entry -> requireNoPlaceholder(key, nameOf(entry)))
                .toList();
    }

    private String protocolOf(String listener) {
        String map = NodeKeys.LISTENER_SECURITY_PROTOCOL_MAP.name();
        requireNoPlaceholder(map, textOf(map).orElse(""));
        return ListenerProtocols.of(listener, present).orElse("");
    }

    private static String requireNoPlaceholder(String key, String text) {
        if (text.contains(PLACEHOLDER)) {
            throw hiddenByPlaceholder(key);
        }
        return text;
    }

    private static CommandFailedException hiddenByPlaceholder(String key) {
        return new CommandFailedException("nothing was changed: a placeholder in " + key
                + " hides what has to be made secure; write out that part, and repeat the command");
    }

    /** Returns a value with the changes so far. Only the listeners have a default that matters. */
    private Optional<String> textOf(String key) {
        return Optional.ofNullable(changes.get(key))
                .or(() -> key.equals(LISTENERS)
                        ? NodeKeys.LISTENERS.textIn(present)
                        : Optional.ofNullable(present.get(key)))
                .map(String::strip);
    }

    private void set(String key, String value) {
        if (!textOf(key).equals(Optional.of(value))) {
            changes.put(key, value);
        }
    }
}
