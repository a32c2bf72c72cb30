package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.bool;
import static io.barnabas.net.common.config.ValueType.integer;
import static io.barnabas.net.common.config.ValueType.listOf;
import static io.barnabas.net.common.config.ValueType.longInteger;
import static io.barnabas.net.common.config.ValueType.password;
import static io.barnabas.net.common.config.ValueType.text;
import static io.barnabas.net.common.config.ValueType.word;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;

/** The settings in {@code node.properties} about encryption, logins and access rules. */
public final class SecurityKeys {

    static final SettingTable RAFT_TLS = new SettingTable("TLS between nodes", """
            Without these settings, the Raft ports are neither encrypted nor authenticated, so keep them inside a
            trusted network. With these settings, nodes use TLS 1.3 and each node must present a certificate. Set all
            three on every node, or none.""");

    public static final Setting<String> RAFT_CERTIFICATE_CHAIN =
            RAFT_TLS.optional("raft.ssl.certificate.chain.location", file(), "node.crt", """
            PEM file with the node's certificate and any intermediate certificates.""");
    public static final Setting<String> RAFT_PRIVATE_KEY =
            RAFT_TLS.optional("raft.ssl.private.key.location", file(), "node.key", """
            PEM file with the unencrypted private key of the node's certificate.""");
    public static final Setting<String> RAFT_TRUSTED =
            RAFT_TLS.optional("raft.ssl.trust.certificates.location", file(), "ca.crt", """
            PEM file with the trusted CA certificates. The CA must sign only the certificates of nodes.""");

    static final SettingTable TLS = new SettingTable("TLS for clients", """
            These settings apply to listeners that use SSL. To override one for a single listener, add a prefix, as
            in listener.name.external.ssl.keystore.location.""");

    public static final Setting<String> KEY_STORE = TLS.optional("ssl.keystore.location", text(), "tls/node.pem", """
            Key store with the node's certificate, any intermediate certificates, and the private key. The file is
            reloaded when it changes.""");

    static {
        TLS.add("ssl.keystore.type", storeType(), "PEM", """
            Format of ssl.keystore.location. PKCS12 and JKS files are also detected by their content.""");
        TLS.optional("ssl.keystore.password", password(), "", """
            Password of ssl.keystore.location.""");
        TLS.optional("ssl.key.password", password(), "", """
            Password of the private key in ssl.keystore.location, if the key has its own password.""");
    }

    public static final Setting<String> TRUST_STORE =
            TLS.optional("ssl.truststore.location", text(), "tls/ca.pem", """
            Trust store with the CA certificates that sign client certificates. The file is reloaded when it changes.""");

    static {
        TLS.add("ssl.truststore.type", storeType(), "PEM", """
            Format of ssl.truststore.location. PKCS12 and JKS files are also detected by their content.""");
        TLS.optional("ssl.truststore.password", password(), "", """
            Password of ssl.truststore.location.""");
        TLS.add(
                "ssl.enabled.protocols",
                listOf("TLSv1.2 or TLSv1.3", Set.of("TLSv1.2", "TLSv1.3")::contains),
                "TLSv1.2,TLSv1.3",
                """
            TLS versions that clients can use.""");
        TLS.optional(
                "ssl.cipher.suites", listOf("a cipher suite", item -> !item.isEmpty()), "TLS_AES_256_GCM_SHA384", """
            Cipher suites that clients can use. If not set, the defaults of the TLS library apply.""");
    }

    public static final Setting<String> CLIENT_AUTH =
            TLS.add("ssl.client.auth", word("none", "requested", "required"), "none", """
            Whether clients must present a certificate that is signed by a CA in ssl.truststore.location.""");
    public static final Setting<String> MAPPING_RULES = TLS.add("ssl.principal.mapping.rules", text(), "DEFAULT", """
            Comma-separated rules that map the subject of a client certificate to a user name. A rule has the form
            RULE:pattern/replacement/ and can end in L or U to convert the name to lower or upper case. The first
            matching rule applies. DEFAULT uses the whole subject.""");

    static final SettingTable LOGINS =
            new SettingTable("Client authentication", "These settings apply to listeners that use SASL.");

    public static final Setting<List<String>> MECHANISMS = LOGINS.add(
            "sasl.enabled.mechanisms",
            listOf("SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI", SaslNames.ALL::contains),
            "SCRAM-SHA-256,SCRAM-SHA-512",
            """
            SASL mechanisms that clients can authenticate with. Kafka's default is GSSAPI (Kerberos). To override it for
            a single listener, set listener.name.NAME.sasl.enabled.mechanisms.""");
    public static final Setting<Long> MAX_REAUTH_MS = LOGINS.add("connections.max.reauth.ms", longInteger(0), 0, """
            Time after which a client must authenticate again on the same connection (KIP-368). 0 means never.""");
    public static final Setting<Integer> FAILURE_DELAY_MS =
            LOGINS.add("connection.failed.authentication.delay.ms", integer(0, 60_000), 100, """
            Delay before the node responds to a failed authentication.""");
    public static final Setting<String> TOKEN_KEYS = LOGINS.optional(
            "sasl.oauthbearer.jwks.endpoint.url",
            text("a URL that starts with https:, http: or file:", SecurityKeys::isAddress),
            "https://issuer.example/keys",
            """
            URL of the keys (JWKS) that verify OAUTHBEARER tokens. Required for OAUTHBEARER.""");
    public static final Setting<String> TOKEN_ISSUER =
            LOGINS.optional("sasl.oauthbearer.expected.issuer", text(), "https://issuer.example", """
            Issuer that a token must have. Required for OAUTHBEARER. If the provider has other names, add them after its URL,
            with commas.""");
    public static final Setting<List<String>> TOKEN_AUDIENCE = LOGINS.optional(
            "sasl.oauthbearer.expected.audience", listOf("a name", item -> !item.isEmpty()), "barnabas", """
            Accepted audiences. A token must have at least one of them. Required for OAUTHBEARER. For Cognito's
            access tokens, which have none, list the client IDs.""");
    public static final Setting<String> TOKEN_SUBJECT = LOGINS.add(
            "sasl.oauthbearer.sub.claim.name",
            text("one claim, or two with a comma", value -> value.matches("[^,]*|[^,]+,[^,]+")),
            "sub",
            """
            Token claim that contains the user name. With two, such as email,sub, the second is for tokens without the first.
            Names from the first must then contain an @, and names from the second must not.""");
    public static final Setting<String> TOKEN_GROUPS =
            LOGINS.optional("sasl.oauthbearer.groups.claim.name", text(), "groups", """
            Token claim that lists the user's groups, such as groups or realm_access.roles. ACLs for Group:NAME apply to
            their members. If not set, users have no groups.""");
    public static final Setting<Integer> TOKEN_SKEW =
            LOGINS.add("sasl.oauthbearer.clock.skew.seconds", integer(0, 3_600), 30, """
            Maximum allowed difference between the clocks of the issuer and the node.""");

    public static final Setting<String> KERBEROS_JAAS = LOGINS.optional("sasl.jaas.config", password(), "", """
            JAAS entry for Krb5LoginModule with the node's keyTab and principal, used only for GSSAPI. Kafka's
            listener.name.NAME.gssapi.sasl.jaas.config is also accepted, and applies to all listeners. If not set,
            the KafkaServer entry of the JVM's JAAS file is used.""");
    public static final Setting<String> KERBEROS_SERVICE =
            LOGINS.add("sasl.kerberos.service.name", text("any string", name -> true), "kafka", """
            Service name that Kerberos tickets must be issued for, if the JAAS entry accepts every principal in its
            keytab.""");
    public static final Setting<List<String>> KERBEROS_RULES = LOGINS.add(
            "sasl.kerberos.principal.to.local.rules",
            listOf("DEFAULT or a RULE as in Kafka", SecurityKeys::isKerberosRule),
            "DEFAULT",
            """
            Rules that map a Kerberos principal to a user name. The first matching rule applies. DEFAULT uses the
            first component of a principal in the default realm.""");

    public static final Setting<String> DELEGATION_SECRET =
            LOGINS.optional("delegation.token.secret.key", password(), "", """
            Secret from which the passwords of delegation tokens are derived. Use a long random string that is the
            same on all nodes. Changing the secret invalidates all tokens. If it is empty or not set, delegation
            tokens are disabled.""");
    public static final Setting<Long> DELEGATION_MAX_LIFETIME_MS =
            LOGINS.add("delegation.token.max.lifetime.ms", longInteger(1), 604_800_000, """
            Maximum lifetime of a delegation token, beyond which it cannot be renewed.""");
    public static final Setting<Long> DELEGATION_EXPIRY_MS =
            LOGINS.add("delegation.token.expiry.time.ms", longInteger(1), 86_400_000, """
            Time for which a delegation token is valid after it is created or renewed.""");
    public static final Setting<Long> DELEGATION_CHECK_MS =
            LOGINS.add("delegation.token.expiry.check.interval.ms", longInteger(1), 3_600_000, """
            Interval at which expired delegation tokens are removed. A token is rejected as soon as it expires.""");

    static final SettingTable SIGN_IN =
            new SettingTable("Sign-in to the console", "These settings apply if a listener uses SASL.");
    public static final Setting<Long> SESSION_TIMEOUT_MS =
            SIGN_IN.add("http.session.timeout.ms", longInteger(1_000, 31_536_000_000L), 28_800_000, """
            Time after which a user must sign in to the console again.""");
    public static final Setting<String> OIDC_CLIENT_ID =
            SIGN_IN.optional("http.oidc.client.id", text(), "barnabas-console", """
            The console's client ID at the OpenID Connect provider that sasl.oauthbearer.expected.issuer names. If
            set, the console offers single sign-on.""");
    public static final Setting<String> OIDC_CLIENT_SECRET =
            SIGN_IN.optional("http.oidc.client.secret", password(), "", """
            Secret of that client. Leave it out for a public client.""");
    public static final Setting<List<String>> OIDC_SCOPES = SIGN_IN.add(
            "http.oidc.scopes", listOf("a scope", item -> item.matches("\\S+")), "openid,profile,email", """
            Scopes that the console requests. Some providers add the groups to a token only for a scope such as groups.""");

    static final SettingTable ACCESS = new SettingTable("Authorization", "");

    public static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    public static final Setting<String> AUTHORIZER = ACCESS.add(
            "authorizer.class.name",
            text("an empty value or " + STANDARD_AUTHORIZER, Set.of("", STANDARD_AUTHORIZER)::contains),
            "",
            """
            Authorizer for requests. If empty, every client has all permissions. With Kafka's StandardAuthorizer,
            clients can do only what ACLs allow.""");
    public static final Setting<String> SUPER_USERS = ACCESS.add(
            "super.users", text("User:name, or a semicolon-separated list of them", SecurityKeys::areUsers), "", """
            Users who have all permissions regardless of ACLs, such as User:admin;User:anna.""");
    public static final Setting<Boolean> OPEN_WITHOUT_RULES =
            ACCESS.add("allow.everyone.if.no.acl.found", bool(), false, """
            Whether every user has all permissions on topics, groups and other resources that have no ACLs.""");
    public static final Setting<Boolean> INSECURE_LISTENERS = ACCESS.add("insecure.listeners", bool(), false, """
            Whether the node can listen without authentication on addresses that other machines can reach. Anyone who
            can reach such an address has all permissions.""");

    public static final Setting<List<Safeguard>> PENDING = ACCESS.optional(
            "security.pending",
            ValueType.list("one of " + Safeguard.words(Set.of(Safeguard.values())), Safeguard::of),
            "http-tls,acls",
            """
            What the node does not enforce yet, although it is configured. 'barnabas quorum secure' sets and removes this.
            With tls-to-nodes, the node connects to other nodes without TLS. With tls-from-nodes, http-tls and http-logins,
            it also accepts requests without them. With acls, it only logs what it would deny, except for changes of
            users, ACLs and settings.""");

    private SecurityKeys() {}

    public static Set<Safeguard> pending(Map<String, String> settings) {
        return Set.copyOf(PENDING.find(settings).orElse(List.of()));
    }

    /** The names of all these settings. */
    public static Set<String> names() {
        return Stream.of(RAFT_TLS, TLS, LOGINS, SIGN_IN, ACCESS)
                .flatMap(table -> table.settings().keySet().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static ValueType<String> file() {
        return text("a file", value -> !value.isEmpty());
    }

    private static ValueType<String> storeType() {
        return new ValueType<>(
                ConfigDef.Type.STRING,
                "PEM, PKCS12, JKS or JCEKS",
                name -> name.toUpperCase(Locale.ROOT),
                Set.of("PEM", "PKCS12", "JKS", "JCEKS")::contains);
    }

    /** Returns the principals in a value of {@code super.users}. */
    public static Set<String> superUsers(String value) {
        return Stream.of(value.split(";"))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean areUsers(String value) {
        return superUsers(value).stream().allMatch(user -> user.startsWith("User:"));
    }

    /** Whether a node with these settings accepts OAuth tokens on some route. */
    public static boolean acceptsTokens(Map<String, String> settings) {
        return MECHANISMS.in(settings).contains(SaslNames.OAUTHBEARER) || settings.containsKey(OIDC_CLIENT_ID.name());
    }

    private static boolean isAddress(String value) {
        try {
            return Set.of("https", "http", "file")
                    .contains(String.valueOf(URI.create(value).getScheme()));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether a text is one of {@code sasl.kerberos.principal.to.local.rules}. */
    private static boolean isKerberosRule(String text) {
        try {
            KerberosShortNamer.fromUnparsedRules("", List.of(text));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
