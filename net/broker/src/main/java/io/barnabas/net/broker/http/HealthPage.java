package io.barnabas.net.broker.http;

import java.util.Optional;
import java.util.function.Supplier;

/** Tells monitors whether the node is live, and whether it is ready for clients. */
final class HealthPage implements Page {

    static final String PATH = "/health/";

    private final Supplier<Optional<String>> obstacle;

    /** @param obstacle why the node is not ready for clients; empty when it is */
    HealthPage(Supplier<Optional<String>> obstacle) {
        this.obstacle = obstacle;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        return switch (request.path()) {
            case "/health/live" -> Reply.text(200, "live");
            case "/health/ready" ->
                obstacle.get().map(why -> Reply.text(503, why)).orElseGet(() -> Reply.text(200, "ready"));
            default -> throw new RefusedException(404, "expected /health, /health/live or /health/ready");
        };
    }
}
