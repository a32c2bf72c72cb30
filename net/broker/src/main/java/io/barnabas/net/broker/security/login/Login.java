package io.barnabas.net.broker.security.login;

import io.barnabas.net.common.config.SaslNames;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.tls.ListenerTls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.jspecify.annotations.Nullable;

/**
 * The login of a Kafka connection or an HTTP request: its user, and whether the credentials are still valid.
 *
 * <pre>
 *   Unknown --mechanism chosen--> Proving --proven--> Known --mechanism chosen again--> Proving
 *                                    \                                                    |
 *                                     `--wrong--> Refused <---wrong, or another principal-'
 * </pre>
 */
public final class Login implements Validity {

    private static final int LONGEST_NAME = 100;

    /** The longest session of a token, so that its end can be counted in nanoseconds. */
    private static final Duration LONGEST_SESSION = Duration.ofDays(3_650);

    private final Optional<Mechanisms> mechanisms;
    private volatile State state;
    private volatile String claimed = "";

    /** The name that a client has given in one exchange, with its account at that time: the client can take long to finish. */
    private record Claim(String name, Validity account) {}

    private sealed interface State {

        /** The client has not begun to log in. */
        record Unknown() implements State {}

        /**
         * A SASL exchange is under way.
         *
         * @param bare whether the client sends SASL tokens without a request around them, as clients from before Kafka 1.0
         *     do
         */
        record Proving(
                String mechanism, SaslServer server, AtomicReference<Claim> claim, boolean bare, Optional<Known> before)
                implements State {}

        /**
         * The client is authenticated, or need not be.
         *
         * @param groups as in {@link Identity}
         * @param mechanism the SASL mechanism; empty when the principal comes from the connection itself
         * @param credentials ends when they are revoked or expire, and with it all running requests
         * @param session ends when the client has to authenticate again before its next request (KIP-368)
         * @param delegated whether the client has logged in with a delegation token
         */
        record Known(
                Supplier<String> principal,
                Set<String> groups,
                String mechanism,
                Validity credentials,
                Validity session,
                boolean delegated)
                implements State {}

        /** The client has failed to authenticate. */
        record Refused() implements State {}
    }

    /**
     * The server's answer to one step of the exchange.
     *
     * @param token the next token for the client
     * @param session how long the session lasts that this step has begun; zero for no end
     * @param silent whether the client expects no answer, as after the last bare token of GSSAPI
     */
    public record Step(byte[] token, Duration session, boolean silent) {}

    private Login(Optional<Mechanisms> mechanisms, State state) {
        this.mechanisms = mechanisms;
        this.state = state;
    }

    /** The login of a client that need not authenticate. */
    public static Login known(Supplier<String> principal) {
        return known(principal, ALWAYS);
    }

    /** The login of a connection whose client may authenticate by a certificate. */
    public static Login known(Supplier<String> principal, Validity credentials) {
        return new Login(Optional.empty(), new State.Known(principal, Set.of(), "", credentials, ALWAYS, false));
    }

    /** The login of an anonymous request, or of a forwarded one. The node that forwards it watches the user's credentials. */
    public static Login known(Identity user) {
        return known(user, ALWAYS);
    }

    /** The login of a user whom an HTTP listener has authenticated. */
    public static Login known(Identity user, Validity credentials) {
        return new Login(
                Optional.empty(), new State.Known(user::principal, user.groups(), "", credentials, ALWAYS, false));
    }

    /** The login of a connection whose client has to authenticate. */
    public static Login by(Mechanisms mechanisms) {
        return new Login(Optional.of(mechanisms), new State.Unknown());
    }

    /** Returns why a request of that API is not accepted now, which ends the connection. */
    public Optional<String> refusal(ApiKeys key) {
        boolean logsIn =
                key == ApiKeys.API_VERSIONS || key == ApiKeys.SASL_HANDSHAKE || key == ApiKeys.SASL_AUTHENTICATE;
        if (logsIn && !isRefused()) {
            return Optional.empty();
        }
        return state instanceof State.Known known
                ? known.credentials().revocation().or(known.session()::revocation)
                : Optional.of("the client had not authenticated");
    }

    /** While a client authenticates again, its running requests depend on the earlier credentials. */
    @Override
    public Optional<String> revocation() {
        return lastProven().flatMap(known -> known.credentials().revocation());
    }

    /** Whether the client has logged in with the password of a user who does not exist now. */
    public boolean isOfRemovedUser() {
        return state instanceof State.Known known
                && !known.delegated()
                && !claimed.isEmpty()
                && !claimsUser()
                && !known.mechanism().equals(SaslNames.OAUTHBEARER)
                && revocation().isPresent();
    }

    private Optional<State.Known> lastProven() {
        return switch (state) {
            case State.Known known -> Optional.of(known);
            case State.Proving proving -> proving.before();
            case State.Unknown _, State.Refused _ -> Optional.empty();
        };
    }

    /** Whether the client has failed to authenticate, which ends the connection. */
    public boolean isRefused() {
        return state instanceof State.Refused;
    }

    /** Whether the client is authenticated, or need not be. */
    public boolean isKnown() {
        return state instanceof State.Known;
    }

    /** The principal, such as {@code User:anna}. */
    public String principal() {
        return lastProven().map(known -> known.principal().get()).orElse(ListenerTls.ANONYMOUS);
    }

    public Identity identity() {
        return lastProven()
                .map(known -> new Identity(known.principal().get(), known.groups()))
                .orElse(Identity.ANONYMOUS);
    }

    /** The principal, if the client has proven it by credentials of its own: not anonymous, and not by a delegation token. */
    public Optional<String> ownPrincipal() {
        return state instanceof State.Known known && !known.delegated()
                ? Optional.of(known.principal().get()).filter(name -> !name.equals(ListenerTls.ANONYMOUS))
                : Optional.empty();
    }

    /** The user name that the client claims, on one line for the log; empty while it has not named one. */
    public String claimed() {
        return LoginAudit.oneLine(claimed, LONGEST_NAME);
    }

    /** Whether a user of the claimed name exists. */
    boolean claimsUser() {
        return mechanisms.isPresent() && !mechanisms.get().proofs(claimed).isEmpty();
    }

    /** Whether checking the client's proof may need a request to an outside party, the issuer of a token. */
    public boolean asksOthers() {
        return state instanceof State.Proving proving && proving.mechanism().equals(SaslNames.OAUTHBEARER);
    }

    /** The mechanisms that the client may choose; none when the connection has no SASL. */
    public List<String> mechanisms() {
        return mechanisms.map(Mechanisms::names).orElse(List.of());
    }

    /** How long the client waits for the answer that its login has failed. */
    public Duration failureDelay() {
        return mechanisms.map(Mechanisms::failureDelay).orElse(Duration.ZERO);
    }

    /** Whether the next frame is a bare SASL token and no request. */
    public boolean takesBareTokens() {
        return state instanceof State.Proving proving && proving.bare();
    }

    /** Begins an exchange with the mechanism that the client has chosen. */
    public void choose(String mechanism, boolean bare) throws LoginFailedException {
        Optional<State.Known> before = lastProven();
        if (before.isPresent() && !before.get().mechanism().equals(mechanism)) {
            throw refused("a client that re-authenticates must use the same mechanism", null);
        }
        try {
            AtomicReference<Claim> claim = new AtomicReference<>();
            SaslServer server = mechanisms.orElseThrow().begin(mechanism, name -> {
                claimed = name;
                claim.set(new Claim(name, mechanisms.orElseThrow().accounts().of(name, mechanism)));
            });
            state = new State.Proving(mechanism, server, claim, bare, before);
        } catch (SaslException e) {
            throw refused(Causes.message(e), e);
        }
    }

    /** Evaluates the client's next token. */
    public Step goOn(byte[] token) throws LoginFailedException {
        if (!(state instanceof State.Proving proving)) {
            throw refused("the client must choose a mechanism first", null);
        }
        try {
            // Pipelined steps run on several threads, and a SaslServer must not mix the names and credentials of two.
            synchronized (proving.server()) {
                byte[] challenge = proving.server().evaluateResponse(token);
                return new Step(
                        challenge == null ? new byte[0] : challenge,
                        proving.server().isComplete() ? proven(proving) : Duration.ZERO,
                        challenge == null && proving.bare());
            }
        } catch (SaslException | SaslAuthenticationException e) {
            if (proving.mechanism().equals(SaslNames.GSSAPI)) {
                throw refused(
                        "the Kerberos ticket was rejected; see the node's log (GSSAPI)",
                        mechanisms.flatMap(Mechanisms::kerberos).orElseThrow().explained(e));
            }
            throw refused("user, password or token is wrong (" + proving.mechanism() + ")", e);
        }
    }

    private Duration proven(State.Proving proving) throws LoginFailedException {
        String principal = "User:" + proving.server().getAuthorizationID();
        if (proving.before().isPresent()
                && !proving.before().get().principal().get().equals(principal)) {
            throw refused("a client that re-authenticates must be the same user", null);
        }
        boolean delegated =
                proving.server().getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG) instanceof String flag
                        && Boolean.parseBoolean(flag);
        Duration session = session(proving.server());
        state = new State.Known(
                () -> principal,
                delegated
                        ? mechanisms
                                .orElseThrow()
                                .groupsOfDelegationToken(
                                        Objects.requireNonNull(proving.claim().get())
                                                .name())
                        : Tokens.groupsOf(proving.server()),
                proving.mechanism(),
                credentials(proving, delegated),
                session.isZero() ? ALWAYS : Validity.lasting(session, "the session has expired"),
                delegated);
        return session;
    }

    private Validity credentials(State.Proving proving, boolean delegated) {
        return switch (proving.mechanism()) {
            // The JDK does not tell when a ticket ends, and Kafka's clients keep their connections beyond that.
            case SaslNames.GSSAPI -> ALWAYS;
            case SaslNames.OAUTHBEARER ->
                Validity.lasting(tokenLifetime(proving.server()).orElseThrow(), "the token has expired");
            default -> {
                Claim claim = Objects.requireNonNull(proving.claim().get());
                yield delegated ? mechanisms.orElseThrow().delegationTokens().validity(claim.name()) : claim.account();
            }
        };
    }

    /** Returns how long the session lasts: the shorter of the node's limit and the remaining lifetime of the token. */
    private Duration session(SaslServer server) {
        Duration longest = mechanisms.orElseThrow().longestSession();
        return tokenLifetime(server)
                .filter(left -> longest.isZero() || left.compareTo(longest) < 0)
                .orElse(longest);
    }

    private Optional<Duration> tokenLifetime(SaslServer server) {
        return server.getNegotiatedProperty(SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY)
                        instanceof Long expiresMs
                ? Optional.of(Duration.ofMillis(
                        Math.clamp(expiresMs - mechanisms.orElseThrow().nowMs(), 1, LONGEST_SESSION.toMillis())))
                : Optional.empty();
    }

    private LoginFailedException refused(String message, @Nullable Throwable cause) {
        state = new State.Refused();
        return new LoginFailedException(message, cause);
    }
}
