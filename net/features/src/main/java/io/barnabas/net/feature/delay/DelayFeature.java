package io.barnabas.net.feature.delay;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.security.access.AccessControl;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/** Delayed delivery: records wait in a schedule topic, whose leader delivers them when they are due. */
public final class DelayFeature implements Feature {

    private final Broker broker;
    private final AccessControl control;
    private final Schedulers schedulers;

    /** The conditions of the schedule topics that this node leads, by name. Their schedulers keep the map current. */
    private final Map<String, ScheduleCondition> conditions = new ConcurrentHashMap<>();

    /** @param directory for the indexes of the waiting records */
    public DelayFeature(Broker broker, AccessControl control, Path directory) {
        this.broker = broker;
        this.control = control;
        this.schedulers = new Schedulers(broker, broker.quorum(), broker.tasks(), conditions, directory);
    }

    @Override
    public void register(Extensions node) {
        node.admin().serve(AdminApis.WAITING_RECORDS, new WaitingRecordsHandler(broker, schedulers));
        node.logDirs().add((response, version, _) -> addConditions(response, version));
        node.addPage(DelayedPage.PATH, new DelayedPage(broker, control));
        node.addMetrics(() -> ScheduleMetrics.of(conditions));
        node.addFindings(ScheduleFindings::of);
    }

    private void addConditions(DescribeLogDirsResponseData response, int version) {
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> {
                    ScheduleCondition condition = conditions.get(topic.name());
                    if (condition != null) {
                        topic.partitions().stream()
                                .filter(replica -> !replica.isFutureKey())
                                .forEach(replica -> condition.addTo(replica, version));
                    }
                });
    }

    @Override
    public void start() {
        schedulers.start();
    }

    @Override
    public void stop() {
        schedulers.close();
    }
}
