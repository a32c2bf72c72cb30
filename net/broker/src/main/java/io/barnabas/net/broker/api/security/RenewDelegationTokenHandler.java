package io.barnabas.net.broker.api.security;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.SecurityKeys;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;

/** RenewDelegationToken (KIP-48): extends a token's validity, for its owner or one of its renewers. */
public final class RenewDelegationTokenHandler
        implements ApiHandler<RenewDelegationTokenRequestData, RenewDelegationTokenResponseData> {

    private final TokenRequests requests;

    public RenewDelegationTokenHandler(Broker broker) {
        this.requests = new TokenRequests(broker);
    }

    @Override
    public CompletionStage<RenewDelegationTokenResponseData> handle(
            RequestContext context, RenewDelegationTokenRequestData request) {
        long periodMs = requests.period(request.renewPeriodMs(), SecurityKeys.DELEGATION_EXPIRY_MS);
        return requests.setExpiry(context, request.hmac(), periodMs)
                .thenApply(expiry -> new RenewDelegationTokenResponseData()
                        .setErrorCode(expiry.error().code())
                        .setExpiryTimestampMs(expiry.timestampMs()));
    }
}
