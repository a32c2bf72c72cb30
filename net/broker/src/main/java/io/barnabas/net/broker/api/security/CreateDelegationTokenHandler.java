package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.login.DelegationTokens;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.text.PrincipalText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateDelegationTokenResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** CreateDelegationToken (KIP-48): creates a token for the client, or for another owner (KIP-373). */
public final class CreateDelegationTokenHandler
        implements ApiHandler<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> {

    /** The most characters of a token's principals together. */
    private static final int MAX_PRINCIPAL_CHARS = 2_000;

    private final Broker broker;
    private final TokenRequests requests;

    public CreateDelegationTokenHandler(Broker broker) {
        this.broker = broker;
        this.requests = new TokenRequests(broker);
    }

    @Override
    public CompletionStage<CreateDelegationTokenResponseData> handle(
            RequestContext context, CreateDelegationTokenRequestData request) {
        return requests.admit(context, CreateDelegationTokenHandler::refused, requester -> {
            String name = request.ownerPrincipalName();
            String owner = name == null || name.isEmpty() ? requester : request.ownerPrincipalType() + ":" + name;
            List<String> renewers = request.renewers().stream()
                    .map(renewer -> renewer.principalType() + ":" + renewer.principalName())
                    .toList();
            Optional<DelegationToken.Groups> groups = owner.equals(requester)
                    ? Optional.of(
                            DelegationToken.Groups.of(context.login().identity().groups()))
                    : Optional.empty();
            DelegationToken token = issue(owner, requester, renewers, groups, request.maxLifetimeMs());
            Errors validationError = validationError(context, token);
            return validationError != Errors.NONE
                    ? CompletableFuture.completedFuture(refused(validationError))
                    : requests.commit(context, new MetadataCommand.CreateDelegationToken(token))
                            .thenApply(error -> error == Errors.NONE ? created(context, token) : refused(error));
        });
    }

    private DelegationToken issue(
            String owner,
            String requester,
            List<String> renewers,
            Optional<DelegationToken.Groups> groups,
            long lifetimeMs) {
        String id = Uuid.randomUuid().toString();
        String fingerprint = DelegationTokens.fingerprint(requests.tokens().hmac(id));
        long nowMs = broker.nowMs();
        long maxMs = DelegationToken.after(nowMs, requests.period(lifetimeMs, SecurityKeys.DELEGATION_MAX_LIFETIME_MS));
        long expiresMs =
                DelegationToken.after(nowMs, requests.period(maxMs - nowMs, SecurityKeys.DELEGATION_EXPIRY_MS));
        return new DelegationToken(id, fingerprint, owner, requester, renewers, nowMs, expiresMs, maxMs, groups);
    }

    private static Errors validationError(RequestContext context, DelegationToken token) {
        if (token.principals().mapToLong(String::length).sum() > MAX_PRINCIPAL_CHARS) {
            return TokenRequests.refuse(
                    context,
                    Errors.INVALID_REQUEST,
                    "the principals of a token may have at most " + MAX_PRINCIPAL_CHARS + " characters in total");
        }
        if (!token.owner().equals(token.requester())
                && !context.access().allows(Operation.CREATE_TOKENS, ResourceKind.USER, token.owner())) {
            return Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        }
        // A token always logs in as a user, so an owner of another type would become the user of the same name.
        return token.principals().allMatch(principal -> principal.startsWith(KafkaPrincipal.USER_TYPE + ":"))
                ? Errors.NONE
                : Errors.INVALID_PRINCIPAL_TYPE;
    }

    private CreateDelegationTokenResponseData created(RequestContext context, DelegationToken token) {
        return CreateDelegationTokenResponse.prepareResponse(
                        context.apiVersion(),
                        0,
                        Errors.NONE,
                        PrincipalText.stored(token.owner()),
                        PrincipalText.stored(token.requester()),
                        token.issuedMs(),
                        token.expiresMs(),
                        token.maxMs(),
                        token.id(),
                        ByteBuffer.wrap(requests.tokens().hmac(token.id())))
                .data();
    }

    private static CreateDelegationTokenResponseData refused(Errors error) {
        return new CreateDelegationTokenResponseData()
                .setErrorCode(error.code())
                .setIssueTimestampMs(TokenRequests.NO_TIME)
                .setExpiryTimestampMs(TokenRequests.NO_TIME)
                .setMaxTimestampMs(TokenRequests.NO_TIME);
    }
}
