package io.barnabas.cli.shared;

import io.barnabas.net.admin.health.rules.NodeSafeguards;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes {@code client.properties}, the settings with which Kafka's clients and tools connect to a secure cluster. */
public final class ClientSettings {

    /** The name of the administrator, who may do everything from the start. */
    public static final String ADMIN = NodeSafeguards.ADMIN;

    private static final String LETTERS = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    private static final int PASSWORD_LETTERS = 24;
    private static final Pattern ADMIN_LOGIN = Pattern.compile("username=\"" + ADMIN + "\" password=\"(\\w+)\";");

    private ClientSettings() {}

    /** Returns the text of the file for a user with a password. */
    public static String of(String bootstrap, Path authority, String user, String password) {
        return """
                # How Kafka's clients reach this cluster. The file is as secret as the password in it.
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(
                        bootstrap,
                        PropertiesText.quotedForJaas(user),
                        PropertiesText.quotedForJaas(password),
                        PropertiesText.escaped(authority.toAbsolutePath().toString()));
    }

    /** Returns the administrator's password that an earlier run has written to the file. */
    public static Optional<String> passwordOfAdmin(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Matcher login = ADMIN_LOGIN.matcher(PropertiesText.read(file).getProperty("sasl.jaas.config", ""));
        return login.find() ? Optional.of(login.group(1)) : Optional.empty();
    }

    /** Writes the administrator's file. */
    public static void writeForAdmin(Path file, String bootstrap, Path authority, String password) throws IOException {
        DurableFile.replaceSecret(file, of(bootstrap, authority, ADMIN, password));
    }

    /** Generates a password that cannot be guessed and is easy to type. */
    public static String newPassword() {
        return new SecureRandom()
                .ints(PASSWORD_LETTERS, 0, LETTERS.length())
                .mapToObj(letter -> String.valueOf(LETTERS.charAt(letter)))
                .collect(Collectors.joining());
    }
}
