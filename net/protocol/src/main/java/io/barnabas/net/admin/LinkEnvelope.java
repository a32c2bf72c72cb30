package io.barnabas.net.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.LinkRequest;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The format of the requests about links: {@code {"action": ..., "name": ..., "body": ...}}, answered as in
 * {@link JsonEnvelope}.
 */
final class LinkEnvelope<B, A> implements Envelope<LinkRequest<B>, A> {

    private final String action;
    private final Class<B> bodyType;
    private final JsonEnvelope<Wire, A> json;

    record Wire(
            @Nullable String action,
            @Nullable String name,
            @Nullable JsonNode body) {}

    LinkEnvelope(String action, Class<B> bodyType, Class<A> answerType) {
        this.action = action;
        this.bodyType = bodyType;
        this.json = new JsonEnvelope<>(Wire.class, answerType);
    }

    @Override
    public String action() {
        return action;
    }

    @Override
    public String actionIn(Field request) {
        return String.valueOf(json.readRequest(request).action()).toLowerCase(Locale.ROOT);
    }

    @Override
    public void writeRequest(LinkRequest<B> request, Field to) {
        json.writeRequest(
                new Wire(action, request.name(), bodyType == Nothing.class ? null : new POJONode(request.body())), to);
    }

    @Override
    public LinkRequest<B> readRequest(Field from) {
        Wire wire = json.readRequest(from);
        if (wire.name() == null) {
            throw Field.unreadable();
        }
        return new LinkRequest<>(
                wire.name(),
                bodyType == Nothing.class
                        ? bodyType.cast(Nothing.INSTANCE)
                        : JsonEnvelope.value(
                                Objects.requireNonNullElse(wire.body(), NullNode.getInstance()), bodyType));
    }

    @Override
    public void writeAnswer(A answer, Field to) {
        json.writeAnswer(answer, to);
    }

    @Override
    public void writeRefusal(AdminException refusal, Field request, Field to) {
        json.writeRefusal(refusal, request, to);
    }

    @Override
    public Optional<A> readAnswer(Field from) {
        return json.readAnswer(from);
    }

    @Override
    public String arguments(LinkRequest<B> request) {
        return request.name();
    }

    @Override
    public boolean wasDryRun(A answer) {
        return answer instanceof FailoverReport report && report.outcome() == FailoverReport.Outcome.DRY_RUN;
    }

    @Override
    public boolean isDryRun(LinkRequest<B> request) {
        return request.body() instanceof Record body
                && Boolean.TRUE.equals(ReportJson.fields(body).get("dryRun"));
    }
}
