package io.barnabas.net.feature.copy.link;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.FailoverOrder;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Shows the status of links, and takes by {@code POST} the orders that need no password: pause, resume and failover. */
public final class LinksPage implements Page {

    public static final String PATH = "/api/v1/links";

    private final Questions questions;

    private record Order(@Nullable String action, @Nullable String name, boolean dryRun, boolean yes) {}

    public LinksPage(PeerAccess broker) {
        this.questions = new Questions(broker);
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException {
        if (!request.path().equals(PATH)) {
            throw new RefusedException(404, "there is nothing at " + request.path());
        }
        return Reply.json(ReportJson.write(result(request)));
    }

    private Record result(PageRequest request) throws RefusedException, IOException, InterruptedException {
        if (request.method().equals(HttpMethod.GET)) {
            return questions.ask(
                    request,
                    AdminApis.LINK_STATUS,
                    LinkRequest.of(
                            "", new LinkStatus.Query(request.query("topic").orElse(null))));
        }
        if (!request.method().equals(HttpMethod.POST)) {
            throw new RefusedException(405, "links accept only GET and POST");
        }
        Order order = order(request);
        String name = order.name();
        if (name == null) {
            throw new RefusedException(400, "the request specifies no link");
        }
        if (order.dryRun() && !"failover".equals(order.action())) {
            throw new RefusedException(400, "only a failover has a dry run");
        }
        return switch (String.valueOf(order.action())) {
            case "pause" -> questions.ask(request, AdminApis.LINK_PAUSE, LinkRequest.of(name));
            case "resume" -> questions.ask(request, AdminApis.LINK_RESUME, LinkRequest.of(name));
            case "failover" -> failOver(request, name, new FailoverOrder(order.dryRun(), order.yes()));
            default -> throw new RefusedException(400, "the action must be pause, resume or failover");
        };
    }

    private FailoverReport failOver(PageRequest request, String name, FailoverOrder order)
            throws RefusedException, InterruptedException {
        FailoverReport report = questions.ask(request, AdminApis.LINK_FAIL_OVER, LinkRequest.of(name, order));
        if (!order.dryRun() && report.outcome() == FailoverReport.Outcome.DRY_RUN) {
            throw new RefusedException(
                    409,
                    "nothing was changed: the source still responds, and a failover from a running source was"
                            + " not confirmed");
        }
        return report;
    }

    private static Order order(PageRequest request) throws RefusedException, IOException {
        try {
            Order order = ReportJson.read(new String(request.body(), StandardCharsets.UTF_8), Order.class);
            return order == null ? new Order(null, null, false, false) : order;
        } catch (JsonProcessingException e) {
            throw new RefusedException(400, "cannot parse the request: " + e.getOriginalMessage());
        }
    }
}
