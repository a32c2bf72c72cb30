package io.barnabas.net.node.settings;

import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.HttpSignIn;
import io.barnabas.net.broker.security.login.Kerberos;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.login.Tokens;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.ListenerKey;
import io.barnabas.net.common.config.SaslNames;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.raft.RaftTls;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks and reads the settings of a node about encryption, logins and access rules.
 *
 * @param settings the settings that are set
 * @param path resolves a relative path
 */
record SecurityReader(Map<String, String> settings, Function<String, Path> path) {

    private static final List<Setting<String>> RAFT =
            List.of(SecurityKeys.RAFT_CERTIFICATE_CHAIN, SecurityKeys.RAFT_PRIVATE_KEY, SecurityKeys.RAFT_TRUSTED);

    /** Returns what is wrong with the settings, given the console's address and the listeners for clients. */
    List<String> problems(Map<String, HostPort> http, List<ProtectedListener> listeners) {
        List<String> problems = new ArrayList<>();
        for (ProtectedListener listener : listeners) {
            Map<String, String> tls = ListenerKey.tlsOf(listener.name(), settings);
            if (listener.isEncrypted() && SecurityKeys.KEY_STORE.find(tls).isEmpty()) {
                problems.add("listeners=" + listener + " needs a certificate: set " + SecurityKeys.KEY_STORE.name());
            }

            if (!authenticates(listener, settings)
                    && !isInsecure()
                    && !listener.address().isLoopback()) {
                problems.add("listeners=" + listener
                        + " is not allowed: other machines can reach it and would have full access without"
                        + " authentication. Secure the cluster with 'barnabas quorum format --secure', or accept"
                        + " the risk with " + SecurityKeys.INSECURE_LISTENERS.name() + "=true");
            }
            if (listener.hasLogins()
                    && !listener.isEncrypted()
                    && !isInsecure()
                    && ListenerKey.mechanismsOf(listener.name(), settings).contains(SaslNames.PLAIN)) {
                problems.add(SecurityKeys.MECHANISMS.name() + " with PLAIN is not allowed on " + listener
                        + ", which would send passwords unencrypted; use PLAIN with SASL_SSL");
            }
        }
        if (SecurityKeys.acceptsTokens(settings)) {
            Stream.of(SecurityKeys.TOKEN_KEYS, SecurityKeys.TOKEN_ISSUER, SecurityKeys.TOKEN_AUDIENCE)
                    .filter(key -> !isSet(key))
                    .forEach(key -> problems.add(key.name()
                            + " is missing; without it, the node would accept tokens that were not issued for"
                            + " this cluster"));
        }
        try {
            kerberos(listeners);
        } catch (IllegalArgumentException e) {
            problems.add(
                    "GSSAPI needs a JAAS entry in " + SecurityKeys.KERBEROS_JAAS.name() + ": " + Causes.message(e));
        }
        if (isSet(SecurityKeys.OIDC_CLIENT_ID) && listeners.stream().noneMatch(ProtectedListener::hasLogins)) {
            problems.add(
                    SecurityKeys.OIDC_CLIENT_ID.name()
                            + " has no effect, because the console asks nobody to sign in unless a listener uses SASL; secure the cluster first");
        }
        http.forEach((key, address) -> {
            if (!address.isLoopback() && !protectsHttp(listeners) && !isInsecure()) {
                problems.add(key + "=" + address
                        + " is not allowed: other machines can reach it without authentication. Secure the cluster"
                        + " with 'barnabas quorum format --secure', or set " + SecurityKeys.INSECURE_LISTENERS.name()
                        + "=true");
            }
        });
        return problems;
    }

    static boolean authenticates(ProtectedListener listener, Map<String, String> settings) {
        return listener.hasLogins()
                || listener.isEncrypted()
                        && SecurityKeys.CLIENT_AUTH
                                .in(ListenerKey.tlsOf(listener.name(), settings))
                                .equals("required");
    }

    /** Whether HTTP requests are authenticated and encrypted, which follows from the listeners for clients. */
    static boolean protectsHttp(List<ProtectedListener> listeners) {
        return listeners.stream().anyMatch(ProtectedListener::hasLogins)
                && listeners.stream().anyMatch(ProtectedListener::isEncrypted);
    }

    /** Returns what is wrong with the settings, given the addresses of the Raft servers. */
    List<String> raftProblems(List<HostPort> listeners) {
        List<String> problems = new ArrayList<>();
        List<Setting<String>> set = RAFT.stream().filter(this::isSet).toList();
        if (!set.isEmpty() && set.size() < RAFT.size()) {
            problems.add(set.getFirst().refused(get(set.getFirst()), "set either all raft.ssl keys or none"));
        }

        if (set.isEmpty() && !isInsecure()) {
            listeners.stream()
                    .filter(listener -> !listener.isLoopback())
                    .findFirst()
                    .ifPresent(listener -> problems.add("the Raft listener " + listener
                            + " is not allowed: other machines can reach it and could change all data. Set"
                            + " raft.ssl.* ('barnabas quorum format --secure' does this), or set "
                            + SecurityKeys.INSECURE_LISTENERS.name() + "=true"));
        }
        return problems;
    }

    Optional<RaftTls> raftTls() {
        return isSet(SecurityKeys.RAFT_CERTIFICATE_CHAIN)
                ? Optional.of(new RaftTls(
                        path.apply(get(SecurityKeys.RAFT_CERTIFICATE_CHAIN)),
                        path.apply(get(SecurityKeys.RAFT_PRIVATE_KEY)),
                        path.apply(get(SecurityKeys.RAFT_TRUSTED)),
                        SecurityKeys.pending(settings)))
                : Optional.empty();
    }

    NodeConfig.Clients clients(List<ProtectedListener> listeners) {
        return new NodeConfig.Clients(
                path.apply(""),
                new Mechanisms.Settings(
                        get(SecurityKeys.MECHANISMS),
                        Duration.ofMillis(get(SecurityKeys.MAX_REAUTH_MS)),
                        Duration.ofMillis(get(SecurityKeys.FAILURE_DELAY_MS)),
                        SecurityKeys.TOKEN_KEYS.find(settings).map(this::tokens)),
                new HttpSignIn(
                        Duration.ofMillis(get(SecurityKeys.SESSION_TIMEOUT_MS)),
                        SecurityKeys.TOKEN_KEYS
                                .find(settings)
                                .filter(_ -> SecurityKeys.acceptsTokens(settings))
                                .map(this::tokens),
                        SecurityKeys.OIDC_CLIENT_ID
                                .find(settings)
                                .map(id -> new HttpSignIn.Client(
                                        id,
                                        SecurityKeys.OIDC_CLIENT_SECRET
                                                .find(settings)
                                                .filter(secret -> !secret.isEmpty()),
                                        get(SecurityKeys.OIDC_SCOPES)))),
                kerberos(listeners),
                new AccessControl.Settings(
                        !get(SecurityKeys.AUTHORIZER).isEmpty(),
                        SecurityKeys.superUsers(get(SecurityKeys.SUPER_USERS)),
                        get(SecurityKeys.OPEN_WITHOUT_RULES)));
    }

    private Optional<Kerberos.Settings> kerberos(List<ProtectedListener> listeners) {
        if (!get(SecurityKeys.MECHANISMS).contains(SaslNames.GSSAPI)) {
            return Optional.empty();
        }
        return listeners.stream()
                .filter(ProtectedListener::hasLogins)
                .findFirst()
                .map(listener -> Kerberos.Settings.of(
                        SecurityKeys.KERBEROS_JAAS.find(settings).filter(entry -> !entry.isEmpty()),
                        listener.name(),
                        get(SecurityKeys.KERBEROS_SERVICE),
                        get(SecurityKeys.KERBEROS_RULES),
                        path));
    }

    private Tokens.Settings tokens(String keys) {
        return new Tokens.Settings(
                URI.create(keys),
                get(SecurityKeys.TOKEN_ISSUER),
                get(SecurityKeys.TOKEN_AUDIENCE),
                get(SecurityKeys.TOKEN_SUBJECT),
                SecurityKeys.TOKEN_GROUPS.find(settings),
                get(SecurityKeys.TOKEN_SKEW));
    }

    private boolean isInsecure() {
        return get(SecurityKeys.INSECURE_LISTENERS);
    }

    private boolean isSet(Setting<?> key) {
        return settings.containsKey(key.name());
    }

    private <T> T get(Setting<T> key) {
        return key.in(settings);
    }
}
