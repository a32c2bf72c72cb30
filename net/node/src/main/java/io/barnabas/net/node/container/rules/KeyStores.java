package io.barnabas.net.node.container.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds key stores, trust stores and their passwords where Kafka's images have them. */
final class KeyStores {

    private static final String KEY_STORE = "ssl.keystore.location";
    private static final String TRUST_STORE = "ssl.truststore.location";
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String PEM = "pem";

    private final Environment environment;
    private final Settings settings;
    private final Map<String, String> filesToWrite = new HashMap<>();

    KeyStores(Environment environment, Settings settings) {
        this.environment = environment;
        this.settings = settings;
    }

    /** Completes the {@code ssl.*} settings, and returns the stores that have to be written for them, by path. */
    Map<String, String> find(Listeners listeners) {
        findInSecrets();
        List<String> encrypted = new ArrayList<>();
        for (String name : listeners.clients()) {
            if (listeners.protocol(name).endsWith("SSL")) {
                encrypted.add(name);
            }
        }
        if (settings.isForBitnami() && !encrypted.isEmpty()) {
            String type = settings.take("tls.type", "JKS").toLowerCase(Locale.ROOT);
            takeClientAuth(encrypted, listeners);
            findKeyStore(type, encrypted.getFirst());
            findTrustStore(type, encrypted);
            takePassword(type);
        }
        return filesToWrite;
    }

    /** The images of Apache Kafka and Confluent name stores, and files with their passwords, in one directory. */
    private void findInSecrets() {
        String secrets = environment.inImage("/etc/kafka/secrets/");
        for (String store : List.of("ssl.keystore.", "ssl.truststore.", "ssl.key.")) {
            String file = settings.take(store + "filename");
            if (!file.isEmpty()) {
                settings.put(store + "location", secrets + file);
            }
            String credentials = settings.take(store + "credentials");
            if (!credentials.isEmpty()) {
                settings.putText(
                        store + "password",
                        environment.readText(secrets + credentials, settings.variableOf(store + "credentials")));
            }
        }
    }

    private void takeClientAuth(List<String> encrypted, Listeners listeners) {
        takeAsDefault("tls.client.auth", CLIENT_AUTH);
        for (String name : encrypted) {
            String own = keyOf(name, CLIENT_AUTH);
            takeAsDefault("tls." + name.toLowerCase(Locale.ROOT).replace('_', '.') + ".client.auth", own);
            // Bitnami's default, which Kafka does not apply to listeners with SASL.
            if (listeners.protocol(name).equals("SSL") && !settings.has(CLIENT_AUTH)) {
                settings.putDefault(own, "required");
            }
        }
    }

    private void takeAsDefault(String from, String to) {
        String value = settings.take(from);
        if (!value.isEmpty()) {
            settings.putDefault(to, value);
        }
    }

    private void findKeyStore(String type, String firstListener) {
        if (settings.has(KEY_STORE)) {
            return;
        }
        Optional<String> mounted = certificateFile("kafka.keystore." + type);
        if (mounted.isPresent()) {
            settings.put(KEY_STORE, type.equals(PEM) ? joinWithKey(mounted.get()) : mounted.get());
        } else if (!settings.has(keyOf(firstListener, KEY_STORE))) {
            throw new RefusalException("the listener " + firstListener + " needs a certificate: mount kafka.keystore."
                    + type + " into /opt/bitnami/kafka/config/certs, readable for user "
                    + environment.container().user());
        }
    }

    /** A node reads the certificates and their key from one file; returns its path. */
    private String joinWithKey(String chain) {
        String namedBy = "KAFKA_TLS_TYPE=PEM";
        String key = chain.substring(0, chain.length() - PEM.length()) + "key";
        String joined = environment.data() + "/keystore.pem";
        filesToWrite.put(
                joined, environment.readText(chain, namedBy) + "\n" + environment.readText(key, namedBy) + "\n");
        return joined;
    }

    private void findTrustStore(String type, List<String> encrypted) {
        takeAsDefault("tls.truststore.file", TRUST_STORE);
        certificateFile("kafka.truststore." + type).ifPresent(file -> settings.putDefault(TRUST_STORE, file));
        for (String name : encrypted) {
            if (settings.get(keyOf(name, CLIENT_AUTH), settings.get(CLIENT_AUTH))
                            .equals("required")
                    && !settings.has(TRUST_STORE)
                    && !settings.has(keyOf(name, TRUST_STORE))) {
                throw new RefusalException(
                        "the listener " + name + " requests client certificates: mount kafka.truststore." + type
                                + " next to the key store, or set KAFKA_TLS_CLIENT_AUTH=none");
            }
        }
    }

    private void takePassword(String type) {
        String password = settings.take("certificate.password");
        if (password.isEmpty()) {
            return;
        }
        settings.putDefault("ssl.key.password", password);
        if (!type.equals(PEM)) {
            settings.putDefault("ssl.keystore.password", password);
            settings.putDefault("ssl.truststore.password", password);
        }
    }

    /** Returns the file of this name where Bitnami's image looks for it. */
    private Optional<String> certificateFile(String name) {
        for (String directory : List.of(
                environment.bitnamiConfig(),
                environment.inImage("/opt/bitnami/kafka/config"),
                environment.inImage("/bitnami/kafka/conf"),
                environment.inImage("/opt/bitnami/kafka/conf"))) {
            String file = directory + "/certs/" + name;
            if (environment.container().exists(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static String keyOf(String listener, String key) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + key;
    }
}
