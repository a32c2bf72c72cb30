package io.barnabas.net.feature.events;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the history of the cluster as JSON. */
record EventsPage(EventStore store, AccessControl control) implements Page {

    static final String PATH = "/api/v1/events";

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        Access access = request.access(control);
        if (!access.allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, request.principal() + " may not describe the cluster");
        }
        List<Event.Kind> kinds = new ArrayList<>();
        for (String name :
                request.query("kind").map(text -> List.of(text.split(","))).orElse(List.of())) {
            kinds.add(Stream.of(Event.Kind.values())
                    .filter(kind -> kind.name().equalsIgnoreCase(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> new RefusedException(
                            400,
                            "'" + name + "' is not a kind of event; expected one of "
                                    + Stream.of(Event.Kind.values())
                                            .map(ReportJson::label)
                                            .collect(Collectors.joining(", ")))));
        }
        Event.Query query = new Event.Query(request.number("since", 0), kinds, (int)
                request.number("limit", EventLog.MOST_OF_A_KIND, 1, Integer.MAX_VALUE));
        return Reply.json(ReportJson.write(store.history(query, access)));
    }
}
