package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.PrincipalText;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeDelegationTokenResponse;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.apache.kafka.common.utils.internals.SecurityUtils;

/**
 * DescribeDelegationToken (KIP-48): lists tokens with their passwords. A client sees those that name it, and those that access
 * rules let it describe.
 */
public final class DescribeDelegationTokenHandler
        implements ApiHandler<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> {

    private final Proposals proposals;
    private final TokenRequests requests;

    public DescribeDelegationTokenHandler(Broker broker) {
        this.proposals = new Proposals(broker);
        this.requests = new TokenRequests(broker);
    }

    @Override
    public CompletionStage<DescribeDelegationTokenResponseData> handle(
            RequestContext context, DescribeDelegationTokenRequestData request) {
        // Thousands of HMACs take too long for the thread that completes proposals.
        return requests.admit(
                context,
                error -> new DescribeDelegationTokenResponseData().setErrorCode(error.code()),
                principal -> proposals
                        .catchUp()
                        .thenApplyAsync(caughtUp -> describe(context, principal, request), Thread::startVirtualThread));
    }

    private DescribeDelegationTokenResponseData describe(
            RequestContext context, String principal, DescribeDelegationTokenRequestData request) {
        Optional<Set<String>> owners = Optional.ofNullable(request.owners())
                .map(named -> named.stream()
                        .map(owner -> owner.principalType() + ":" + owner.principalName())
                        .collect(Collectors.toSet()));
        Access access = context.access().quietly();
        var described = requests.tokens()
                .all()
                .filter(token -> owners.isEmpty() || token.principals().anyMatch(owners.get()::contains))
                .filter(token -> token.principals().anyMatch(principal::equals)
                        || access.allows(Operation.DESCRIBE, ResourceKind.DELEGATION_TOKEN, token.id())
                        || access.allows(Operation.DESCRIBE_TOKENS, ResourceKind.USER, token.owner()))
                .flatMap(token -> requests.tokens().hmacOf(token).map(hmac -> toKafka(token, hmac)).stream())
                .toList();
        return new DescribeDelegationTokenResponse(context.apiVersion(), 0, Errors.NONE, described).data();
    }

    private static org.apache.kafka.common.security.token.delegation.DelegationToken toKafka(
            DelegationToken token, byte[] hmac) {
        TokenInformation information = new TokenInformation(
                token.id(),
                PrincipalText.stored(token.owner()),
                PrincipalText.stored(token.requester()),
                token.renewers().stream()
                        .map(SecurityUtils::parseKafkaPrincipal)
                        .toList(),
                token.issuedMs(),
                token.maxMs(),
                token.expiresMs());
        return new org.apache.kafka.common.security.token.delegation.DelegationToken(information, hmac);
    }
}
