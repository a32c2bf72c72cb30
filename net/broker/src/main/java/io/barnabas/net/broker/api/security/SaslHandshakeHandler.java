package io.barnabas.net.broker.api.security;

import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.LoginFailedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** SaslHandshake: begins a login with the SASL mechanism that the client chooses. */
public final class SaslHandshakeHandler implements ApiHandler<SaslHandshakeRequestData, SaslHandshakeResponseData> {

    @Override
    public CompletionStage<SaslHandshakeResponseData> handle(RequestContext context, SaslHandshakeRequestData request) {
        return CompletableFuture.completedFuture(new SaslHandshakeResponseData()
                .setErrorCode(choose(context, request.mechanism()).code())
                .setMechanisms(context.login().mechanisms()));
    }

    private static Errors choose(RequestContext context, String mechanism) {
        Login login = context.login();
        if (login.mechanisms().isEmpty()) {
            return Errors.ILLEGAL_SASL_STATE;
        }
        if (!login.mechanisms().contains(mechanism)) {
            return Errors.UNSUPPORTED_SASL_MECHANISM;
        }
        try {
            login.choose(mechanism, context.apiVersion() == 0);
            return Errors.NONE;
        } catch (LoginFailedException e) {
            return Errors.ILLEGAL_SASL_STATE;
        }
    }
}
