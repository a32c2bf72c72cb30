package io.barnabas.net.admin;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import java.util.List;

/** The format of the balancer's requests. Their JSON is also the body of its HTTP route. */
public final class BalanceEnvelope extends JsonEnvelope<BalanceRequest, BalanceReport> {

    private static final ObjectMapper REQUESTS = ReportJson.mapper();

    static {
        REQUESTS.configOverride(List.class).setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL));
    }

    private final boolean isOrder;

    BalanceEnvelope(boolean isOrder) {
        super(BalanceRequest.class, BalanceReport.class);
        this.isOrder = isOrder;
    }

    /** Parses a request, or throws an {@link AdminException} when it is invalid. */
    public static BalanceRequest parse(String json) {
        try {
            BalanceRequest request = REQUESTS.readValue(json, BalanceRequest.class);
            if (request == null || request.action() == null) {
                throw AdminException.invalid("the balancer request specifies no action");
            }
            return request;
        } catch (JsonProcessingException e) {
            throw AdminException.invalid("cannot parse the balancer request: " + e.getOriginalMessage());
        }
    }

    @Override
    String resultName() {
        return "report";
    }

    @Override
    public String action() {
        return action(isOrder);
    }

    private static String action(boolean isOrder) {
        return isOrder ? "order" : "query";
    }

    @Override
    public String actionIn(Field request) {
        return action(readRequest(request).action().isOrder());
    }

    @Override
    public BalanceRequest readRequest(Field from) {
        return parse(from.text().orElseThrow());
    }

    @Override
    public String arguments(BalanceRequest request) {
        return ReportJson.write(request);
    }

    @Override
    public boolean isDryRun(BalanceRequest request) {
        return request.dryRun();
    }
}
