package io.barnabas.net.broker.http;

import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers all requests with the reason why a running node does not serve yet, or no longer does. */
final class Notice implements Front {

    private final Supplier<String> reason;
    private final HealthPage health;

    Notice(Supplier<String> reason) {
        this.reason = reason;
        this.health = new HealthPage(() -> Optional.of(reason.get()));
    }

    @Override
    public Login admit(String path, HttpHeaders headers, InetSocketAddress remote) {
        return Login.known(Identity.ANONYMOUS);
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        if (request.path().startsWith(HealthPage.PATH)) {
            return health.answer(request);
        }
        throw new RefusedException(503, reason.get());
    }
}
