package io.barnabas.cli.shared;

import io.barnabas.net.common.text.PropertiesText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A value of the option {@code -X}: one connection setting, with a key of rpk or kcat. */
record ClientSetting(String key, String value) {

    private static final String TLS = "tls.enabled";
    private static final String PROTOCOL = "security.protocol";

    /** The keys of rpk, and librdkafka's aliases, with their names in a client file. */
    private static final Map<String, String> ALIASES = Map.of(
            "brokers", "bootstrap.servers",
            "metadata.broker.list", "bootstrap.servers",
            "sasl.mechanisms", "sasl.mechanism",
            "user", "sasl.username",
            "pass", "sasl.password",
            "tls.ca", "ssl.ca.location",
            "tls.cert", "ssl.certificate.location",
            "tls.key", "ssl.key.location",
            "registry.hosts", "schema.registry.url");

    private static final Set<String> OTHER_KEYS =
            Set.of(TLS, PROTOCOL, "ssl.key.password", "ssl.endpoint.identification.algorithm");

    private String name() {
        return ALIASES.getOrDefault(key, key);
    }

    boolean isAddress() {
        return name().equals("bootstrap.servers");
    }

    /** Returns the setting with a placeholder for a secret. */
    ClientSetting shown() {
        return new ClientSetting(
                key,
                PropertiesText.isSecret(name()) ? "PASSWORD" : name().endsWith(".url") ? withoutLogins(value) : value);
    }

    static String withoutLogins(String urls) {
        return urls.replaceAll("(^|,)(\\s*\\w+://)?[^,]*@", "$1$2USER:PASSWORD@");
    }

    /** Replaces the settings of a client file, whichever spelling they have there. */
    static void override(Map<String, String> file, List<ClientSetting> settings) {
        Map<String, String> given = new HashMap<>();
        for (ClientSetting setting : settings) {
            String replaced = switch (setting.name()) {
                case "sasl.username", "sasl.password" -> "sasl.jaas.";
                case "ssl.ca.location" -> "ssl.truststore.";
                case "ssl.key.location", "ssl.certificate.location" -> "ssl.keystore.";
                default -> setting.name();
            };
            file.keySet().removeIf(key -> key.startsWith(replaced));
            file.put(setting.name(), setting.value);
            given.put(setting.key, setting.value);
        }
        // rpk has no setting for the protocol: a user implies SASL, and a certificate implies TLS.
        boolean hasUser = given.containsKey("user");
        boolean namesTls = given.keySet().stream().anyMatch(key -> key.startsWith("tls."));
        if ((hasUser || namesTls) && !given.containsKey(PROTOCOL)) {
            String before = file.getOrDefault(PROTOCOL, "").strip().toUpperCase(Locale.ROOT);
            boolean usesTls = namesTls ? Boolean.parseBoolean(given.getOrDefault(TLS, "true")) : before.endsWith("SSL");
            file.put(PROTOCOL, (hasUser || before.startsWith("SASL") ? "SASL_" : "") + (usesTls ? "SSL" : "PLAINTEXT"));
        }
        if (hasUser && !file.containsKey("sasl.mechanisms")) {
            file.putIfAbsent("sasl.mechanism", "SCRAM-SHA-256");
        }
        file.remove(TLS);
    }

    /** Rejects all keys that do not concern the connection. */
    static final class Converter implements ITypeConverter<ClientSetting> {
        @Override
        public ClientSetting convert(String text) {
            Set<String> keys = new TreeSet<>(OTHER_KEYS);
            keys.addAll(ALIASES.keySet());
            keys.addAll(ALIASES.values());
            String[] parts = text.split("=", 2);
            if (parts.length < 2 || !keys.contains(parts[0])) {
                throw new TypeConversionException((parts.length < 2 ? "" : "'" + parts[0] + "' is not supported; ")
                        + "expected KEY=VALUE with one of the keys " + String.join(", ", keys));
            }
            if (parts[0].equals(TLS) && !parts[1].matches("(?i)true|false")) {
                throw new TypeConversionException(TLS + " must be true or false");
            }
            return new ClientSetting(parts[0], parts[1]);
        }
    }
}
