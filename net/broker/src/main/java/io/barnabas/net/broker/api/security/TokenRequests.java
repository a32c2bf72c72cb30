package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.login.DelegationTokens;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.config.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The steps that the handlers of delegation tokens share. Their responses have no room for a message, so causes are logged. */
final class TokenRequests {

    /** The time in a response with an error. */
    static final long NO_TIME = -1;

    private static final RefusalLog AUDIT = new RefusalLog(LoggerFactory.getLogger("io.barnabas.audit"), Level.INFO);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
    private static final short DESCRIBE_VERSION = 3;

    private final Broker broker;
    private final Proposals proposals;
    private final DelegationTokens tokens;

    /** The result of a renewal or an expiry. */
    record Expiry(Errors error, long timestampMs) {}

    TokenRequests(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
        this.tokens = new DelegationTokens(
                SecurityKeys.DELEGATION_SECRET
                        .find(broker.settings().explicit())
                        .orElse(""),
                () -> broker.image().security().tokens(),
                broker::nowMs);
    }

    DelegationTokens tokens() {
        return tokens;
    }

    /** Returns the period that a client asks for, up to a setting's; the setting's when it asks for none. */
    long period(long askedMs, Setting<Long> longest) {
        long longestMs = longest.in(broker.settings().explicit());
        return askedMs > 0 ? Math.min(askedMs, longestMs) : longestMs;
    }

    /**
     * Handles a request if the cluster has tokens and the client may ask about them.
     *
     * @param refused makes the response with an error
     * @param handling gets the client's principal
     */
    <A> CompletableFuture<A> admit(
            RequestContext context, Function<Errors, A> refused, Function<String, CompletableFuture<A>> handling) {
        Optional<String> principal = context.login().ownPrincipal();
        Errors error;
        if (principal.isEmpty()) {
            error = refuse(
                    context,
                    Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
                    "the client must authenticate, and not with a delegation token");
        } else if (!tokens.areEnabled()) {
            error = refuse(
                    context,
                    Errors.DELEGATION_TOKEN_AUTH_DISABLED,
                    SecurityKeys.DELEGATION_SECRET.name() + " is not set");

        } else {
            return handling.apply(principal.get());
        }
        return CompletableFuture.completedFuture(refused.apply(error));
    }

    /** Logs the cause of an error, and returns the error. */
    static Errors refuse(RequestContext context, Errors error, String cause) {
        AUDIT.refused(
                "delegation token requests rejected with " + error,
                context.remote(),
                "delegation token request from " + context.remote().getAddress().getHostAddress() + " rejected: "
                        + cause);
        return error;
    }

    /** Lets the token with that password expire after a period; a negative one removes it. */
    CompletableFuture<Expiry> setExpiry(RequestContext context, byte[] hmac, long periodMs) {
        String fingerprint = DelegationTokens.fingerprint(hmac);
        return admit(
                context,
                error -> new Expiry(error, NO_TIME),
                principal -> proposals.catchUp().thenCompose(caughtUp -> {
                    Optional<DelegationToken> token = tokens.all()
                            .filter(known -> known.fingerprint().equals(fingerprint))
                            .findFirst();
                    if (caughtUp instanceof Proposals.Answer.Failed failed) {
                        return CompletableFuture.completedFuture(new Expiry(failed.error(), NO_TIME));
                    }
                    return token.isEmpty()
                            ? CompletableFuture.completedFuture(new Expiry(Errors.DELEGATION_TOKEN_NOT_FOUND, NO_TIME))
                            : setExpiry(context, principal, token.get(), periodMs);
                }));
    }

    private CompletableFuture<Expiry> setExpiry(
            RequestContext context, String principal, DelegationToken token, long periodMs) {
        long nowMs = broker.nowMs();
        long expiresMs = periodMs < 0 ? nowMs : token.validFor(nowMs, periodMs).expiresMs();
        return commit(context, new MetadataCommand.SetDelegationTokenExpiry(token.id(), principal, nowMs, periodMs))
                .thenApply(error -> new Expiry(error, error == Errors.NONE ? expiresMs : NO_TIME));
    }

    /**
     * Proposes a change and waits until all live nodes know it, for a second at most: a client does not try again when a node
     * refuses its new token.
     */
    CompletableFuture<Errors> commit(RequestContext context, MetadataCommand command) {
        return proposals
                .propose(command)
                .thenCompose(answer -> answer instanceof Proposals.Answer.Failed failed
                        ? CompletableFuture.completedFuture(refuse(context, failed.error(), failed.message()))
                        : othersCaughtUp().handle((done, silence) -> Errors.NONE));
    }

    /** Asks the other nodes for the tokens of nobody, which they answer once they have caught up. */
    private CompletableFuture<Void> othersCaughtUp() {
        DescribeDelegationTokenRequestData none = new DescribeDelegationTokenRequestData().setOwners(List.of());
        return CompletableFuture.allOf(broker.image().nodes().values().stream()
                .filter(node -> node.id() != broker.nodeId() && !node.fenced())
                .map(node -> broker.peers().ask(node, DESCRIBE_VERSION, none, PEER_TIMEOUT))
                .toArray(CompletableFuture[]::new));
    }
}
