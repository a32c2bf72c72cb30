package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.BalanceEnvelope;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.BalanceRequest.Action;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Shows the balancer's report, with {@code plan=1} for all goals, and takes orders for it by {@code POST}. */
public final class BalancePage implements Page {

    public static final String PATH = "/api/v1/balance";

    private final Questions questions;

    public BalancePage(PeerAccess broker) {
        this.questions = new Questions(broker);
    }

    @Override
    public Reply answer(PageRequest httpRequest) throws RefusedException, IOException, InterruptedException {
        if (!httpRequest.path().equals(PATH)) {
            throw new RefusedException(404, "there is nothing at " + httpRequest.path());
        }
        BalanceRequest request = request(httpRequest);
        return Reply.json(ReportJson.write(questions.ask(httpRequest, AdminApis.balance(request), request)));
    }

    private static BalanceRequest request(PageRequest httpRequest) throws RefusedException {
        if (httpRequest.method().equals(HttpMethod.GET)) {
            return BalanceRequest.of(httpRequest.number("plan", 0, 0, 1) == 1 ? Action.PLAN : Action.STATUS);
        }
        if (!httpRequest.method().equals(HttpMethod.POST)) {
            throw new RefusedException(405, "the balancer accepts only GET and POST");
        }
        try {
            return BalanceEnvelope.parse(new String(httpRequest.body(), StandardCharsets.UTF_8));
        } catch (AdminException e) {
            throw new RefusedException(e.status(), e.reason());
        }
    }
}
