package io.barnabas.net.broker.http;

import io.barnabas.net.admin.message.Session;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.security.login.HttpSignIn;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.LoginAudit;
import io.barnabas.net.broker.security.login.LoginFailedException;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.login.Tokens;
import io.barnabas.net.broker.security.login.Validity;
import io.barnabas.net.common.config.SaslNames;
import io.barnabas.net.common.text.Causes;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Authenticates HTTP requests: by a password (Basic), by a bearer token, or by the cookie of a session. */
public final class HttpLogins {

    private static final String BASIC = "Basic ";
    private static final String BEARER = "Bearer ";
    private static final long REMEMBERED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_REMEMBERED = 1_000;
    private static final int MOST_COOKIES = 3;

    /** The time for a request whose token was accepted at its end, or within the allowed clock skew. */
    private static final long SHORTEST_TOKEN_LOGIN_MS = 2_000;

    private final Mechanisms passwords;
    private final HttpSignIn settings;
    private final ConsoleSessions sessions;
    private final Cookies cookies;
    private final LongSupplier clockMs;
    private final Optional<Tokens> tokens;
    private final Optional<SingleSignOn> signOn;

    /** A hash of the settings that decide who a user of the provider is, so that a correction of them ends the sessions. */
    private final String providerHash;

    /** Recent successful logins by their header, since checking a password takes milliseconds. */
    private final Map<String, Checked> remembered = new ConcurrentHashMap<>();

    /** @param password the {@link #passwordHash} of the user at the time of the check */
    private record Checked(Login login, String password, long atNs) {}

    public HttpLogins(BrokerView broker, Mechanisms passwords, HttpSignIn settings, ConsoleSessions sessions) {
        this.passwords = passwords;
        this.settings = settings;
        this.sessions = sessions;
        this.clockMs = broker.clock()::loginMs;
        this.cookies = new Cookies(broker);
        this.providerHash = ConsoleSessions.hash(
                settings.tokens().map(Tokens.Settings::sessionKey).orElse("") + " "
                        + settings.client().map(HttpSignIn.Client::id).orElse(""));
        this.tokens = settings.tokens().map(issuer -> new Tokens(issuer, clockMs));
        this.signOn = settings.client()
                .map(client ->
                        new SingleSignOn(settings.tokens().orElseThrow().issuer(), client, tokens.orElseThrow()));
    }

    static boolean hasToken(HttpHeaders headers) {
        return credentials(headers, BEARER).isPresent();
    }

    private static Optional<String> credentials(HttpHeaders headers, String scheme) {
        String given = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        return given.regionMatches(true, 0, scheme, 0, scheme.length())
                ? Optional.of(given.substring(scheme.length()).strip())
                : Optional.empty();
    }

    /**
     * Returns the login of a request, which is anonymous without credentials. A session comes first: a proxy in front of the console may
     * add credentials of its own, and a browser keeps sending a password that it was once given.
     */
    Login loginOf(HttpHeaders headers, InetSocketAddress remote) throws RefusedException {
        Optional<Session> session = sessionOf(headers);
        if (session.isPresent()) {
            return ofSession(session.get());
        }
        Optional<String> token = credentials(headers, BEARER);
        if (token.isPresent() && tokens.isPresent()) {
            return ofToken(token.get(), remote);
        }
        if (token.isPresent()) {
            LoginAudit.refused(
                    remote, "bearer tokens need OAUTHBEARER in sasl.enabled.mechanisms, or http.oidc.client.id");
        }
        Optional<String> basic = credentials(headers, BASIC);
        return basic.isPresent() ? ofBasic(basic.get(), remote) : Login.known(Identity.ANONYMOUS);
    }

    Optional<Session> sessionOf(HttpHeaders headers) {
        return cookies.read(headers, Cookies.SESSION).stream()
                .flatMap(secret -> sessions.find(secret).stream())
                .filter(session -> ofSession(session).revocation().isEmpty())
                .findFirst();
    }

    private Login ofSession(Session session) {
        Identity user = new Identity(session.principal(), Set.copyOf(session.groups()));
        Validity open = Validity.asLongAs(() -> sessions.isOpen(session), "the session has ended");
        Validity source =
                session.password().equals(providerHash) ? Validity.ALWAYS : password(user.name(), session.password());
        return Login.known(user, () -> open.revocation().or(source::revocation));
    }

    private Login ofToken(String token, InetSocketAddress remote) throws RefusedException {
        try {
            Tokens.User user = tokens.orElseThrow().ofAccessToken(token);
            Duration left =
                    Duration.ofMillis(Math.max(user.expiresMs() - clockMs.getAsLong(), SHORTEST_TOKEN_LOGIN_MS));
            return Login.known(user.identity(), Validity.lasting(left, "the token has expired"));
        } catch (LoginFailedException e) {
            LoginAudit.refused(remote, Causes.message(e));
            throw new RefusedException(401, Causes.message(e));
        }
    }

    private Login ofBasic(String encoded, InetSocketAddress remote) throws RefusedException {
        Checked known = remembered.get(encoded);
        if (known != null
                && System.nanoTime() - known.atNs() < REMEMBERED_NS
                && known.login().revocation().isEmpty()) {
            return known.login();
        }
        String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        int colon = pair.indexOf(':');
        Checked checked = check(pair.substring(0, Math.max(0, colon)), pair.substring(colon + 1), remote);
        if (remembered.size() >= MOST_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(encoded, checked);
        return checked.login();
    }

    private Checked check(String name, String password, InetSocketAddress remote) throws RefusedException {
        // Before the check, so that a password that is replaced in the meantime does not pass for the new one.
        String stored = passwordHash(name);
        Login login = Login.by(passwords);
        try {
            login.choose(SaslNames.PLAIN, false);
            login.goOn(("\0" + name + "\0" + password).getBytes(StandardCharsets.UTF_8));
            return new Checked(Login.known(login.identity(), password(name, stored)), stored, System.nanoTime());
        } catch (LoginFailedException e) {
            LoginAudit.refused(login, remote, e);
            throw new RefusedException(401, "the user is not known, or the password is wrong");
        }
    }

    /** Returns a hash that changes when the user gets a new password, or is removed. */
    private String passwordHash(String name) {
        return ConsoleSessions.hash(new TreeMap<>(passwords.proofs(name)).toString());
    }

    /** Unlike a Kafka connection, an HTTP login ends with its password: no application has to keep it through a rotation. */
    private Validity password(String name, String hash) {
        return Validity.asLongAs(() -> hash.equals(passwordHash(name)), "the user was removed, or has a new password");
    }

    /** Returns the secret of a new session. */
    String signIn(String name, String password, InetSocketAddress remote)
            throws RefusedException, InterruptedException {
        Checked checked = check(name, password, remote);
        return sessions.begin(checked.login().identity(), checked.password(), settings.sessionTimeout());
    }

    /** The same for a user whom the provider has authenticated. */
    String signIn(Identity user) throws InterruptedException {
        return sessions.begin(user, providerHash, settings.sessionTimeout());
    }

    void signOut(HttpHeaders headers) throws InterruptedException {
        for (String secret : cookies.read(headers, Cookies.SESSION).stream()
                .limit(MOST_COOKIES)
                .toList()) {
            sessions.end(secret, settings.sessionTimeout());
        }
    }

    Duration sessionTimeout() {
        return settings.sessionTimeout();
    }

    Optional<SingleSignOn> signOn() {
        return signOn;
    }
}
