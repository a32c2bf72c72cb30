package io.barnabas.net.broker.api.security;

import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.DropConnectionException;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.LoginAudit;
import io.barnabas.net.broker.security.login.LoginFailedException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SaslAuthenticate: one step of a SASL exchange. Checking a password takes milliseconds, so logins have threads of their
 * own: a client that tries many passwords delays other logins, but no other requests.
 */
public final class SaslAuthenticateHandler
        implements ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> {

    private static final Logger LOG = LoggerFactory.getLogger(SaslAuthenticateHandler.class);

    private static final int TOKENS_AT_ONCE = 100;
    private static final int MAX_WAITING_TOKENS = 1_000;

    private final Executor threads;
    /** Threads for checks of tokens, which may wait for the tokens' issuer and must not delay logins by password. */
    private final Executor tokens;

    /** @param threads threads for checks that take only processor time */
    public SaslAuthenticateHandler(Executor threads) {
        this.threads = threads;
        ThreadPoolExecutor waiting = new ThreadPoolExecutor(
                TOKENS_AT_ONCE,
                TOKENS_AT_ONCE,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING_TOKENS),
                Thread.ofVirtual().name("kafka-token-", 0).factory());
        waiting.allowCoreThreadTimeOut(true);
        this.tokens = waiting;
    }

    @Override
    public CompletionStage<SaslAuthenticateResponseData> handle(
            RequestContext context, SaslAuthenticateRequestData request) {
        if (context.login().mechanisms().isEmpty()) {
            return CompletableFuture.completedFuture(new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage("this listener does not use SASL"));
        }
        CompletableFuture<SaslAuthenticateResponseData> answer = new CompletableFuture<>();
        try {
            (context.login().asksOthers() ? tokens : threads).execute(() -> goOn(context, request.authBytes(), answer));
        } catch (RejectedExecutionException e) {
            throw new DropConnectionException("too many clients are authenticating at the same time");
        }
        return answer;
    }

    private static void goOn(
            RequestContext context, byte[] token, CompletableFuture<SaslAuthenticateResponseData> answer) {
        Login login = context.login();
        try {
            Login.Step step = login.goOn(token);
            if (step.silent()) {
                answer.complete(null);
                return;
            }
            answer.complete(new SaslAuthenticateResponseData()
                    .setAuthBytes(step.token())
                    .setSessionLifetimeMs(step.session().toMillis()));
        } catch (LoginFailedException e) {
            LOG.debug("authentication from {} failed", context.remote(), e);
            LoginAudit.refused(login, context.remote(), e);
            SaslAuthenticateResponseData refusal = new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage(e.getMessage());
            context.eventLoop()
                    .schedule(
                            () -> answer.complete(refusal), login.failureDelay().toMillis(), TimeUnit.MILLISECONDS);
        } catch (RuntimeException | Error e) {
            answer.completeExceptionally(e);
        }
    }
}
