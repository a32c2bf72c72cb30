package io.barnabas.net.feature.console;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.http.OtherNodes;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.feature.console.UsageMeter.Selection;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the sizes and the traffic of the topics that the user may describe, added up over all nodes. */
public final class TopicsPage implements Page {

    public static final String PATH = "/api/v1/topics";

    private static final Logger LOG = LoggerFactory.getLogger(TopicsPage.class);

    /** The parameter by which a node asks another for its {@link NodeTopicUsage}. */
    private static final String SHARE = "share";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int USUAL_COUNT = 100;

    private final PeerAccess broker;
    private final AccessControl control;
    private final UsageMeter meter;

    public TopicsPage(ReplicaAccess broker, PartitionHost host, AccessControl control, ChartHistory history) {
        this.broker = broker;
        this.control = control;
        this.meter = new UsageMeter(broker, host, history);
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, InterruptedException {
        if (!request.path().equals(PATH)) {
            throw new RefusedException(404, "there is nothing at " + request.path());
        }
        if (!request.method().equals(HttpMethod.GET)) {
            throw new RefusedException(
                    405, "only GET is accepted here; change topics through " + KafkaPage.PATH + "API");
        }
        MetadataImage image = broker.image();
        Selection wanted = selection(request, image);
        return Reply.json(ReportJson.write(
                request.flag(SHARE)
                        ? meter.measure(wanted)
                        : collect(request, image, wanted).fields(wanted, broker.nowMs())));
    }

    private Selection selection(PageRequest request, MetadataImage image) throws RefusedException {
        Access access = request.access(control);
        Optional<String> name = request.query("topic");
        if (name.isEmpty()) {
            Access quiet = access.quietly();
            List<TopicInfo> topics = image.topics().values().stream()
                    .filter(topic -> quiet.allowsTopic(Operation.DESCRIBE, topic.name()))
                    .sorted(Comparator.comparing(TopicInfo::name))
                    .toList();
            return new Selection(topics, 0, 0, OptionalInt.empty());
        }
        if (!access.allowsTopic(Operation.DESCRIBE, name.get())) {
            throw new RefusedException(403, request.principal() + " may not describe topic '" + name.get() + "'");
        }
        TopicInfo topic = image.topic(name.get())
                .orElseThrow(() -> new RefusedException(404, "there is no topic '" + name.get() + "'"));
        int partitions = topic.partitions().size();
        int first = (int) Math.min(request.number("first", 0, 0, Integer.MAX_VALUE), partitions);
        int count = (int) Math.min(request.number("count", USUAL_COUNT, 0, Integer.MAX_VALUE), partitions - first);
        int charted = (int) request.number("partition", -1, 0, partitions - 1);
        return new Selection(List.of(topic), first, count, charted < 0 ? OptionalInt.empty() : OptionalInt.of(charted));
    }

    /** Asks all live nodes at the same time.  */
    private ClusterUsage collect(PageRequest request, MetadataImage image, Selection wanted)
            throws InterruptedException {
        PageQuestion question =
                OtherNodes.question(request).toBuilder().putQuery(SHARE, "1").build();
        Map<Integer, CompletableFuture<PageAnswer>> asked = new TreeMap<>();
        for (NodeInfo node : image.nodes().values()) {
            if (node.id() != broker.nodeId() && !node.fenced()) {
                asked.put(
                        node.id(),
                        broker.peers()
                                .ask(node, question, TIMEOUT)
                                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
            }
        }
        SortedMap<Integer, NodeTopicUsage> nodes = new TreeMap<>(Map.of(broker.nodeId(), meter.measure(wanted)));
        for (Map.Entry<Integer, CompletableFuture<PageAnswer>> node : asked.entrySet()) {
            try {
                PageAnswer answer = node.getValue().get();
                if (answer.getStatus() == 200) {
                    nodes.put(node.getKey(), ReportJson.read(answer.getBody().toStringUtf8(), NodeTopicUsage.class));
                }
            } catch (ExecutionException | IOException e) {
                LOG.debug("node {} does not report its topics", node.getKey(), e);
            }
        }
        SortedSet<Integer> silent = new TreeSet<>(image.nodes().keySet());
        silent.removeAll(nodes.keySet());
        return new ClusterUsage(nodes, silent);
    }
}
