package io.barnabas.net.broker.http;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;

/** Serves the health verdict of the whole cluster: all of it as JSON to users, and its status alone to monitors. */
final class VerdictPage implements Page {

    static final String PATH = "/api/v1/health";

    /** Needs no login, and so names nothing. */
    static final String STATUS_PATH = "/health";

    private final HealthCheck health;
    private final AccessControl control;

    VerdictPage(HealthCheck health, AccessControl control) {
        this.health = health;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, InterruptedException {
        return switch (request.path()) {
            case PATH -> Reply.json(ReportJson.write(Questions.await(health.verdict(request.access(control)))));
            case STATUS_PATH -> {
                Severity status = Questions.await(health.verdict(Access.OPEN)).status();
                yield Reply.text(status == Severity.ERROR ? 503 : 200, ReportJson.label(status));
            }
            default -> throw new RefusedException(404, "there is nothing at " + request.path());
        };
    }
}
