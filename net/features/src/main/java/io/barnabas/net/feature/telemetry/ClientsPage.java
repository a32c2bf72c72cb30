package io.barnabas.net.feature.telemetry;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shows the newest reports of the clients that report to this node, and why a client may be slow. */
public final class ClientsPage implements Page {

    public static final String PATH = "/api/v1/clients";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ClientReports reports;
    private final AccessControl control;

    public ClientsPage(ClientReports reports, AccessControl control) {
        this.reports = reports;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException {
        if (!request.access(control).allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, request.principal() + " may not describe the cluster");
        }
        List<Map<String, Object>> clients = new ArrayList<>();
        reports.recent().forEach((id, report) -> {
            Map<String, Object> client = new LinkedHashMap<>();
            client.put("clientId", report.clientId());
            client.put("principal", report.principal());
            client.put("address", report.address());
            client.put("reason", report.reason().orElse(null));
            client.put("metrics", report.values());
            clients.add(client);
        });
        return Reply.json(JSON.writeValueAsString(Map.of("clients", clients)));
    }
}
