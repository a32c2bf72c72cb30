package io.barnabas.net.config;

import static io.barnabas.net.config.ValueType.bool;
import static io.barnabas.net.config.ValueType.integer;
import static io.barnabas.net.config.ValueType.listOf;
import static io.barnabas.net.config.ValueType.longInteger;
import static io.barnabas.net.config.ValueType.password;
import static io.barnabas.net.config.ValueType.text;
import static io.barnabas.net.config.ValueType.word;

import io.barnabas.net.security.login.Kerberos;
import io.barnabas.net.security.login.Mechanisms;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings in {@code node.properties} about encryption, logins and access rules. */
public final class SecurityKeys {

    static final SettingTable RAFT_TLS = new SettingTable("TLS between nodes", """
            Without these settings the Raft ports are neither encrypted nor authenticated: keep them inside a network that you
            trust. With them nodes speak TLS 1.3, and each must show a certificate. Set all three on every node, or none.""");

    public static final Setting<String> RAFT_CERTIFICATE_CHAIN =
            RAFT_TLS.optional("raft.ssl.certificate.chain.location", file(), "node.crt", """
            PEM file with the node's certificate and those between it and a trusted one.""");
    public static final Setting<String> RAFT_PRIVATE_KEY =
            RAFT_TLS.optional("raft.ssl.private.key.location", file(), "node.key", """
            PEM file with the key of the node's certificate, not encrypted.""");
    public static final Setting<String> RAFT_TRUSTED =
            RAFT_TLS.optional("raft.ssl.trust.certificates.location", file(), "ca.crt", """
            PEM file with the authority's certificates, which sign those of the nodes and no others.""");

    static final SettingTable TLS = new SettingTable("TLS of clients", """
            For listeners with SSL. One listener can have values of its own, as in listener.name.external.ssl.keystore.location.""");

    public static final Setting<String> KEY_STORE = TLS.optional("ssl.keystore.location", text(), "tls/node.pem", """
            File with the node's certificate, those between it and a trusted one, and its key. It is read again when it
            changes.""");

    static {
        TLS.add("ssl.keystore.type", storeType(), "PEM", """
            Format of ssl.keystore.location: PEM, PKCS12 or JKS. The last two are recognized by the content, too.""");
        TLS.optional("ssl.keystore.password", password(), "", """
            Password of ssl.keystore.location.""");
        TLS.optional("ssl.key.password", password(), "", """
            Password of the key in ssl.keystore.location, when it has one of its own.""");
    }

    public static final Setting<String> TRUST_STORE =
            TLS.optional("ssl.truststore.location", text(), "tls/ca.pem", """
            File with the authorities' certificates, which sign those of clients. It is read again when it changes.""");

    static {
        TLS.add("ssl.truststore.type", storeType(), "PEM", """
            Format of ssl.truststore.location: PEM, PKCS12 or JKS. The last two are recognized by the content, too.""");
        TLS.optional("ssl.truststore.password", password(), "", """
            Password of ssl.truststore.location.""");
        TLS.add(
                "ssl.enabled.protocols",
                listOf("TLSv1.2 or TLSv1.3", Set.of("TLSv1.2", "TLSv1.3")::contains),
                "TLSv1.2,TLSv1.3",
                """
            Versions of TLS that clients may use.""");
        TLS.optional(
                "ssl.cipher.suites", listOf("a cipher suite", item -> !item.isEmpty()), "TLS_AES_256_GCM_SHA384", """
            Cipher suites that clients may use. Not set: those that the TLS library takes for safe.""");
    }

    public static final Setting<String> CLIENT_AUTH =
            TLS.add("ssl.client.auth", word("none", "requested", "required"), "none", """
            Whether clients must show a certificate that an authority in ssl.truststore.location has signed: none, requested or
            required.""");
    public static final Setting<String> MAPPING_RULES = TLS.add("ssl.principal.mapping.rules", text(), "DEFAULT", """
            Rules that turn the subject of a client's certificate into a user name: RULE:pattern/replacement/ with L or U
            behind it for small or capital letters, several with commas between; the first that fits counts. DEFAULT is the
            whole subject.""");

    static final SettingTable LOGINS = new SettingTable("Authentication of clients", "For listeners with SASL.");

    public static final Setting<List<String>> MECHANISMS = LOGINS.add(
            "sasl.enabled.mechanisms",
            listOf("SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI", Mechanisms.ALL::contains),
            "SCRAM-SHA-256,SCRAM-SHA-512",
            """
            Mechanisms by which clients log in. Kafka's default is GSSAPI (Kerberos).""");
    public static final Setting<Long> MAX_REAUTH_MS = LOGINS.add("connections.max.reauth.ms", longInteger(0), 0, """
            Time after which a client logs in again on the same connection (KIP-368); 0 for never.""");
    public static final Setting<Integer> FAILURE_DELAY_MS =
            LOGINS.add("connection.failed.authentication.delay.ms", integer(0, 60_000), 100, """
            Delay of the answer to a login that failed.""");
    public static final Setting<String> TOKEN_KEYS = LOGINS.optional(
            "sasl.oauthbearer.jwks.endpoint.url",
            text("an address that begins with https:, http: or file:", SecurityKeys::isAddress),
            "https://issuer.example/keys",
            """
            Address of the keys that sign OAUTHBEARER tokens (JWKS). Required for OAUTHBEARER.""");
    public static final Setting<String> TOKEN_ISSUER =
            LOGINS.optional("sasl.oauthbearer.expected.issuer", text(), "https://issuer.example", """
            Issuer that tokens must name. Required for OAUTHBEARER.""");
    public static final Setting<List<String>> TOKEN_AUDIENCE = LOGINS.optional(
            "sasl.oauthbearer.expected.audience", listOf("a name", item -> !item.isEmpty()), "barnabas", """
            Audience that tokens must name; one of several suffices. Required for OAUTHBEARER.""");
    public static final Setting<String> TOKEN_SUBJECT =
            LOGINS.add("sasl.oauthbearer.sub.claim.name", text(), "sub", """
            Claim of a token that has the user's name.""");
    public static final Setting<Integer> TOKEN_SKEW =
            LOGINS.add("sasl.oauthbearer.clock.skew.seconds", integer(0, 3_600), 30, """
            Largest difference between the clocks of the issuer and the node.""");

    public static final Setting<String> KERBEROS_JAAS = LOGINS.optional("sasl.jaas.config", password(), "", """
            JAAS entry of Krb5LoginModule with the node's keyTab and principal, for GSSAPI only. Kafka's
            listener.name.NAME.gssapi.sasl.jaas.config is understood too, and holds for all listeners. Not set: the entry
            KafkaServer of the JVM's JAAS file.""");
    public static final Setting<String> KERBEROS_SERVICE =
            LOGINS.add("sasl.kerberos.service.name", text("any text", name -> true), "kafka", """
            Service that Kerberos tickets must be for, when the JAAS entry accepts every principal of its keytab.""");
    public static final Setting<List<String>> KERBEROS_RULES = LOGINS.add(
            "sasl.kerberos.principal.to.local.rules",
            listOf("DEFAULT or a RULE as in Kafka", Kerberos::isRule),
            "DEFAULT",
            """
            Rules that turn a Kerberos principal into a user name; the first that fits counts. DEFAULT is the first part of a
            principal of the default realm.""");

    public static final Setting<String> DELEGATION_SECRET =
            LOGINS.optional("delegation.token.secret.key", password(), "", """
            Key from which the passwords of delegation tokens are derived: a long random text, the same on all nodes. Another
            key invalidates all tokens. Not set or empty: no delegation tokens.""");
    public static final Setting<Long> DELEGATION_MAX_LIFETIME_MS =
            LOGINS.add("delegation.token.max.lifetime.ms", longInteger(1), 604_800_000, """
            Age beyond which a delegation token cannot be renewed.""");
    public static final Setting<Long> DELEGATION_EXPIRY_MS =
            LOGINS.add("delegation.token.expiry.time.ms", longInteger(1), 86_400_000, """
            Time for which a delegation token is valid after its creation or a renewal.""");
    public static final Setting<Long> DELEGATION_CHECK_MS =
            LOGINS.add("delegation.token.expiry.check.interval.ms", longInteger(1), 3_600_000, """
            Time between two removals of expired delegation tokens. Logins are refused from the moment of expiry.""");

    static final SettingTable ACCESS = new SettingTable("Authorization", "");

    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    public static final Setting<String> AUTHORIZER = ACCESS.add(
            "authorizer.class.name",
            text("nothing, or " + STANDARD_AUTHORIZER, Set.of("", STANDARD_AUTHORIZER)::contains),
            "",
            """
            Authorizer of requests. Empty: everybody may do everything. With Kafka's name for it,
            org.apache.kafka.metadata.authorizer.StandardAuthorizer, clients may do only what access rules (ACLs) allow.""");
    public static final Setting<String> SUPER_USERS =
            ACCESS.add("super.users", text("User:name, or several with ';' between", SecurityKeys::areUsers), "", """
            Users who may do everything, whatever the access rules say: User:admin;User:anna.""");
    public static final Setting<Boolean> OPEN_WITHOUT_RULES =
            ACCESS.add("allow.everyone.if.no.acl.found", bool(), false, """
            Whether everybody may do everything to topics, groups and the like that have no access rules.""");
    public static final Setting<Boolean> INSECURE_LISTENERS = ACCESS.add("insecure.listeners", bool(), false, """
            Whether the node may listen without authentication on addresses that other machines reach. Everybody who reaches
            such an address may do everything.""");

    private SecurityKeys() {}

    /** The names of all these settings. */
    public static Set<String> names() {
        return Stream.of(RAFT_TLS, TLS, LOGINS, ACCESS)
                .flatMap(table -> table.settings().keySet().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static ValueType<String> file() {
        return text("a file", value -> !value.isEmpty());
    }

    private static ValueType<String> storeType() {
        return text("PEM, PKCS12 or JKS", Set.of("PEM", "PKCS12", "JKS")::contains);
    }

    /** Returns the principals in a value of {@code super.users}. */
    public static Set<String> superUsers(String value) {
        return Stream.of(value.split(";"))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean areUsers(String value) {
        return value.isEmpty()
                || Stream.of(value.split(";")).allMatch(user -> user.strip().startsWith("User:"));
    }

    private static boolean isAddress(String value) {
        try {
            return Set.of("https", "http", "file")
                    .contains(String.valueOf(URI.create(value).getScheme()));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
