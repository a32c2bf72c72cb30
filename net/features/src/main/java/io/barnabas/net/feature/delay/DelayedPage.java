package io.barnabas.net.feature.delay;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.ScheduleMessages;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import java.io.IOException;
import java.util.Optional;

/** Shows how many records wait for their delivery to a topic. */
final class DelayedPage implements Page {

    static final String PATH = "/api/v1/delayed";

    private final PeerAccess broker;
    private final AccessControl control;

    DelayedPage(PeerAccess broker, AccessControl control) {
        this.broker = broker;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException {
        String topic =
                request.query("topic").orElseThrow(() -> new RefusedException(400, "specify a topic: ?topic=NAME"));
        if (!request.access(control).allowsTopic(Operation.DESCRIBE, topic)) {
            throw new RefusedException(403, request.principal() + " may not describe topic " + topic);
        }
        MetadataImage image = broker.image();
        if (image.readableTopic(topic).isEmpty()) {
            throw new RefusedException(404, "there is no topic " + topic);
        }
        Optional<TopicInfo> schedule = ScheduleTopics.scheduleOf(image, topic);
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("scheduleTopic", schedule.map(TopicInfo::name).orElse(null));
        ScheduleMessages.Page page = schedule.isPresent() ? ask(request, image, schedule.get()) : null;
        return Reply.json(json.put("waiting", page == null ? 0 : page.waiting())
                .put("refused", page == null ? 0 : page.refused())
                .toString());
    }

    private ScheduleMessages.Page ask(PageRequest request, MetadataImage image, TopicInfo schedule)
            throws RefusedException, IOException, InterruptedException {
        NodeInfo leader = image.node(broker.leaderOf(schedule.id(), 0).leader())
                .orElseThrow(() -> new RefusedException(503, "topic " + schedule.name() + " currently has no leader"));
        return new Questions(broker)
                .ask(
                        request,
                        leader,
                        AdminApis.WAITING_RECORDS,
                        new ScheduleMessages.Request(schedule.name(), new ScheduleMessages.Query(null, null, 0)));
    }
}
