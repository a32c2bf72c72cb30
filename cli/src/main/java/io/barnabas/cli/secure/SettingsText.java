package io.barnabas.cli.secure;

import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.net.common.text.PropertiesText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Changes a settings file as a careful person would: lines that no longer hold are commented out, the new lines come last.
 */
public final class SettingsText {

    private static final String PLAINTEXT = "PLAINTEXT://";
    private static final String SECURE = "SASL_SSL://";

    private SettingsText() {}

    /** Returns the text with these settings. */
    public static String with(String text, String heading, Map<String, String> settings) {
        StringBuilder changed = new StringBuilder();
        for (String line : text.lines().toList()) {
            String key = line.strip().split("[=:\\s]", 2)[0];
            changed.append(settings.containsKey(key) ? "#" : "").append(line).append('\n');
        }
        changed.append('\n').append(heading).append('\n');
        return changed.append(lines(settings)).toString();
    }

    /** Returns settings as lines of a properties file, with escapes where they are needed. */
    public static String lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + PropertiesText.escaped(setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the settings that make a node secure, given its present ones. */
    static Map<String, String> secure(Properties present, String directory) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("listeners", present.getProperty("listeners", "PLAINTEXT://127.0.0.1:9092"));
        if (present.containsKey("advertised.listeners")) {
            settings.put("advertised.listeners", present.getProperty("advertised.listeners"));
        }
        settings.replaceAll((key, value) -> value.replace(PLAINTEXT, SECURE));
        String identity = directory + "/node.pem";
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", identity);
        // PLAIN for clients made with librdkafka before 2.6.1, such as kcat: nodes refuse their SCRAM, as Kafka's do.
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + ClientSettings.ADMIN);
        settings.put("raft.ssl.certificate.chain.location", identity);
        settings.put("raft.ssl.private.key.location", identity);
        settings.put("raft.ssl.trust.certificates.location", directory + "/ca.pem");
        return settings;
    }
}
