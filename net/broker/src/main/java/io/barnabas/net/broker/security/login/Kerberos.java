package io.barnabas.net.broker.security.login;

import io.barnabas.net.common.config.SaslNames;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;

/**
 * Accepts Kerberos tickets (SASL GSSAPI) with the keys of a keytab. The node never asks the KDC, and the JDK reads the keytab
 * again when it changes.
 */
public final class Kerberos {

    private static final String LOGIN_MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String ANY_PRINCIPAL = "*";

    private final Subject keys = new Subject();
    private final String service;
    private final Optional<String> defaultRealm;
    private final KerberosShortNamer names;

    /**
     * The Kerberos settings of a node.
     *
     * @param principal the node's principal, or {@code *} for all in the keytab
     * @param service the first part of the principals that clients ask for
     * @param rules {@code sasl.kerberos.principal.to.local.rules}
     */
    public record Settings(Path keytab, String principal, String service, List<String> rules) {

        /**
         * Reads keytab and principal from a JAAS entry, as a Kafka broker has it.
         *
         * @param jaas the entry; empty for that of the JVM's JAAS file
         * @param service the service, if the principal does not name it
         * @param path resolves a relative path
         * @throws IllegalArgumentException with what is wrong with the entry
         */
        public static Settings of(
                Optional<String> jaas,
                String listener,
                String service,
                List<String> rules,
                Function<String, Path> path) {
            List<AppConfigurationEntry> entries;
            try {
                Map<String, Password> given = jaas.map(text -> Map.of("gssapi.sasl.jaas.config", new Password(text)))
                        .orElse(Map.of());
                entries = JaasContext.loadServerContext(new ListenerName(listener), SaslNames.GSSAPI, given)
                        .configurationEntries();
            } catch (SecurityException | KafkaException e) {
                throw new IllegalArgumentException(Causes.message(e), e);
            }
            String keytab = JaasContext.configEntryOption(entries, "keyTab", LOGIN_MODULE);
            String principal = JaasContext.configEntryOption(entries, "principal", LOGIN_MODULE);
            if (keytab == null || principal == null) {
                throw new IllegalArgumentException("it has no " + LOGIN_MODULE + " with keyTab and principal");
            }
            if (principal.equals(ANY_PRINCIPAL)) {
                return new Settings(path.apply(keytab), principal, service, rules);
            }
            int slash = principal.indexOf('/');
            if (slash < 1) {
                throw new IllegalArgumentException(
                        "the principal " + principal + " is not of the form service/host@REALM");
            }
            return new Settings(path.apply(keytab), principal, principal.substring(0, slash), rules);
        }
    }

    /** @throws IOException when no client could log in with these settings */
    public Kerberos(Settings settings) throws IOException {
        if (!Files.isReadable(settings.keytab())) {
            throw new IOException("cannot read the keytab " + settings.keytab());
        }
        Optional<String> realm = defaultRealm();
        if (settings.principal().equals(ANY_PRINCIPAL)) {
            keys.getPrivateCredentials()
                    .add(KeyTab.getUnboundInstance(settings.keytab().toFile()));
        } else {
            KerberosPrincipal own = principal(settings.principal());
            KeyTab keytab = KeyTab.getInstance(own, settings.keytab().toFile());
            if (keytab.getKeys(own).length == 0) {
                throw new IOException("the keytab " + settings.keytab() + " has no key of " + own);
            }
            keys.getPrincipals().add(own);
            keys.getPrivateCredentials().add(keytab);
            realm = realm.or(() -> Optional.of(own.getRealm()));
        }
        service = settings.service();
        defaultRealm = realm;
        names = KerberosShortNamer.fromUnparsedRules(realm.orElse(""), settings.rules());
        // A Java runtime without GSSAPI shows now, and not at the first login.
        begin(name -> {}).dispose();
    }

    /** Returns the default realm of {@code krb5.conf}, which the JDK adds to a name without a realm. */
    private static Optional<String> defaultRealm() {
        try {
            return Optional.of(new KerberosPrincipal("anybody").getRealm());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static KerberosPrincipal principal(String name) throws IOException {
        try {
            return new KerberosPrincipal(name);
        } catch (IllegalArgumentException e) {
            throw new IOException("the Kerberos principal " + name + " is rejected: " + Causes.message(e), e);
        }
    }

    /** Begins the server's side of one exchange. */
    SaslServer begin(Consumer<String> claimed) throws SaslException {
        SaslServer server;
        try {
            // Without a host name the keytab decides which tickets are valid, and the JDK looks up no name in the DNS.
            server = Subject.callAs(
                    keys,
                    () -> Sasl.createSaslServer(
                            SaslNames.GSSAPI, service, null, Map.of(), questions -> authorize(questions, claimed)));
        } catch (CompletionException e) {
            throw new SaslException("cannot accept Kerberos tickets: " + Causes.message(e), e);
        }
        if (server == null) {
            throw new SaslException("GSSAPI needs a Java runtime with the module jdk.security.jgss");
        }
        return server;
    }

    /** Returns a failure of an exchange with its likely cause, where the JDK's words do not name it. */
    Exception explained(Exception failure) {
        Throwable root = Causes.root(failure);
        if (root instanceof GeneralSecurityException) {
            return new ExplainedSaslException(
                    Causes.message(root)
                            + ": the ticket was probably encrypted with a key that the node does not have: the"
                            + " keytab or the ticket predates a key change, or the ticket is for another principal",
                    failure);
        }
        // The JDK refuses a valid ticket of another service itself, without a failure of GSS-API beneath.
        if (failure.getCause() == null) {
            return new ExplainedSaslException(
                    Causes.message(failure) + ": the ticket is probably for another service than '" + service
                            + "'; see the client's sasl.kerberos.service.name",
                    failure);
        }
        return failure;
    }

    /** Names the user by the ticket's principal. An authorization id that the client asks for is ignored, as in Kafka. */
    private void authorize(Callback[] questions, Consumer<String> claimed) throws SaslException {
        for (Callback question : questions) {
            if (question instanceof AuthorizeCallback client) {
                claimed.accept(client.getAuthenticationID());
                try {
                    client.setAuthorizedID(names.shortName(KerberosName.parse(client.getAuthenticationID())));
                } catch (IOException | IllegalArgumentException e) {
                    throw new ExplainedSaslException(
                            "sasl.kerberos.principal.to.local.rules do not map the principal to a user ("
                                    + defaultRealm
                                            .map(realm -> "the default realm is " + realm)
                                            .orElse("krb5.conf has no default realm")
                                    + "): " + Causes.message(e));
                }
                client.setAuthorized(true);
            }
        }
    }
}
