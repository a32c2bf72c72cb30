package io.barnabas.net.broker.http;

import io.barnabas.net.admin.field.ReportJson;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The route of the Iceberg catalog. Its clients expect its own form of errors, also for a failed login. */
public final class CatalogRoute {
    public static final String PATH = "/iceberg";

    private CatalogRoute() {}

    static Reply.Whole refusal(int status, String message) {
        String type = switch (status) {
            case 400 -> "BadRequestException";
            case 401 -> "NotAuthorizedException";
            case 403 -> "ForbiddenException";
            case 404 -> "NotFoundException";
            case 406 -> "UnsupportedOperationException";
            case 503 -> "ServiceUnavailableException";
            default -> "InternalServerError";
        };
        return refusal(status, type, message);
    }

    /** @param type the name of the exception that a client throws */
    public static Reply.Whole refusal(int status, String type, String message) {
        String body = ReportJson.write(Map.of("error", Map.of("message", message, "type", type, "code", status)));
        return new Reply.Whole(status, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }
}
