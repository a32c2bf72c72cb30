package io.barnabas.cli.shared;

import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.SaslConfigs;

/** Reads the client file of any application, in Java's or librdkafka's spelling, into settings for Java's clients. */
public final class ClientFile {

    private static final List<String> MECHANISMS =
            List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");
    private static final Pattern LINE = Pattern.compile("(?m)^\\h*([\\w.-]+)\\h*[=:\\h](.*)$");
    private static final Pattern SECURITY = Pattern.compile(
            "(?!schema\\.registry\\.|config\\.providers)(?:[\\w.-]+\\.)??((?:sasl|ssl|security|https)\\.[\\w.-]+)");

    private ClientFile() {}

    /** Reads a file, and warns of the security settings that have no effect. */
    public static Map<String, Object> read(Path file, Consumer<String> warnings) {
        return translate(entries(file), file.toString(), warnings);
    }

    /** Returns the addresses in a file. */
    static Optional<String> servers(Path file) {
        Map<String, String> entries = entries(file);
        return Optional.ofNullable(entries.getOrDefault("bootstrap.servers", entries.get("metadata.broker.list")));
    }

    /** Returns the keys and values as they are written. A backslash is an escape only in Java's files. */
    static Map<String, String> entries(Path file) {
        try {
            String text = PropertiesText.text(file);
            Map<String, String> entries = new HashMap<>();
            LINE.matcher(text)
                    .results()
                    .forEach(line -> entries.put(line.group(1), line.group(2).strip()));
            if (!Librdkafka.isSpellingOf(entries.keySet())) {
                entries.clear();
                PropertiesText.parse(text).forEach((key, value) -> entries.put((String) key, (String) value));
            }
            return entries;
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + file + ": " + Failures.line(e), e);
        }
    }

    /** @param origin names the entries in messages */
    static Map<String, Object> translate(Map<String, String> entries, String origin, Consumer<String> warnings) {
        Map<String, String> settings = new HashMap<>(entries);
        Librdkafka.rename(settings);
        for (String key : List.of(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, SaslConfigs.SASL_MECHANISM)) {
            settings.computeIfPresent(
                    key,
                    (_, value) -> value.contains("${") ? value : value.strip().toUpperCase(Locale.ROOT));
        }
        // Kafka 4.0 has moved this class.
        settings.computeIfPresent(
                SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                (_, name) -> name.replace(".oauthbearer.secured.", ".oauthbearer."));
        try {
            Librdkafka.translate(settings);
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailedException(origin + ": " + Failures.line(e), e);
        }
        List<String> unknown = settings.keySet().stream()
                .filter(key -> isUnknownSecurityKey(key, settings))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            warnings.accept("warning: " + origin + ": Java's Kafka client ignores " + String.join(", ", unknown));
        }
        return new HashMap<>(settings);
    }

    /** A key with a prefix, such as {@code producer.}, does not count if it repeats the one without. */
    private static boolean isUnknownSecurityKey(String key, Map<String, String> settings) {
        Matcher security = SECURITY.matcher(key);
        return security.matches()
                && !AdminClientConfig.configNames().contains(key)
                && (security.group(1).equals(key)
                        || !Objects.equals(settings.get(key), settings.get(security.group(1))));
    }

    /** Refuses a misspelt mechanism, which Kafka's clients would try until their timeout. */
    static void requireKnownMechanism(Map<String, Object> settings, String origin) {
        Object mechanism = settings.getOrDefault(SaslConfigs.SASL_MECHANISM, SaslConfigs.DEFAULT_SASL_MECHANISM);
        if (!MECHANISMS.contains(mechanism.toString())) {
            throw new CommandFailedException(origin + ": " + SaslConfigs.SASL_MECHANISM + "=" + mechanism
                    + " is not supported; expected one of " + String.join(", ", MECHANISMS));
        }
    }
}
