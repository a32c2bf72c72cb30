package io.barnabas.net.broker.api.security;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;

/** ExpireDelegationToken (KIP-48): ends a token at once or after a period, for its owner or one of its renewers. */
public final class ExpireDelegationTokenHandler
        implements ApiHandler<ExpireDelegationTokenRequestData, ExpireDelegationTokenResponseData> {

    private final TokenRequests requests;

    public ExpireDelegationTokenHandler(Broker broker) {
        this.requests = new TokenRequests(broker);
    }

    @Override
    public CompletionStage<ExpireDelegationTokenResponseData> handle(
            RequestContext context, ExpireDelegationTokenRequestData request) {
        return requests.setExpiry(context, request.hmac(), request.expiryTimePeriodMs())
                .thenApply(expiry -> new ExpireDelegationTokenResponseData()
                        .setErrorCode(expiry.error().code())
                        .setExpiryTimestampMs(expiry.timestampMs()));
    }
}
