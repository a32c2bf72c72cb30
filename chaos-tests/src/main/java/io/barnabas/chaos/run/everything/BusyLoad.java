package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.InSyncUnderLoad;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.load.ReplicatedTopics;
import io.barnabas.chaos.run.load.facts.BusyTraffic;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The load of a busy plan, which stays on the first cluster and never pauses: records for a quarter of a link, and offset
 * commits. Its records have no keys, and no check reads them back.
 */
final class BusyLoad {

    private static final int LINK_PERCENT = 25;

    /** The disks are small. */
    private static final Map<String, String> RETENTION =
            Map.of("retention.bytes", Integer.toString(6 << 20), "segment.bytes", Integer.toString(2 << 20));

    private static final Duration CATCH_UP = Duration.ofSeconds(120);
    private static final Duration SAMPLE_PAUSE = Duration.ofMillis(500);

    private final Clusters clusters;
    private final PlanSite site;
    private final PlanLedger ledger;
    private final long bytesPerSecond;
    private final BusyTraffic traffic;

    BusyLoad(RandomPlan plan, Clusters clusters) {
        this.clusters = clusters;
        this.site = clusters.first();
        this.ledger = clusters.ledger();
        this.bytesPerSecond = plan.conditions().linkBytesPerSecond() * LINK_PERCENT / 100;
        this.traffic = new BusyTraffic(site.application(), ledger, bytesPerSecond);
    }

    BusyTraffic traffic() {
        return traffic;
    }

    /** Names the replication factor, because a default of 1 would leave nothing to catch up. */
    static void create(Admin admin) throws InterruptedException, ExecutionException {
        Topics.creates(
                new NewTopic(BusyTraffic.TOPIC, BusyTraffic.PARTITIONS, (short) RandomPlan.FIRST_NODES)
                        .configs(RETENTION),
                admin);
    }

    /** As {@link Clusters#heal}, and notes whether all replicas return to the ISR under this load. */
    boolean checkHealing(Topics topics) throws InterruptedException {
        InSyncUnderLoad check = new InSyncUnderLoad(bytesPerSecond, served());
        boolean isHealthy = clusters.heal(topics);
        // A cluster that has not become healthy has had its time already.
        Duration limit = isHealthy ? CATCH_UP : Duration.ZERO;
        try (Admin admin = site.admin()) {
            Waits.INTERRUPTIBLE.until(limit, Duration.ZERO, () -> {
                Thread.sleep(SAMPLE_PAUSE);
                List<String> lagging = lagging(admin);
                check.add(served(), lagging);
                return check.holds();
            });
        }
        ledger.note(check.judgement().fact());
        return isHealthy;
    }

    private InSyncUnderLoad.Load served() {
        return new InSyncUnderLoad.Load(ledger.nowMs(), traffic.bytes(), traffic.commits());
    }

    private static List<String> lagging(Admin admin) throws InterruptedException {
        List<String> lagging = new ArrayList<>();
        try {
            for (TopicDescription topic : ReplicatedTopics.describe(admin)) {
                for (TopicPartitionInfo partition : topic.partitions()) {
                    for (Node node : partition.replicas()) {
                        if (!partition.isr().contains(node)) {
                            lagging.add("node " + node.id() + " is not in the ISR of " + topic.name() + "-"
                                    + partition.partition());
                        }
                    }
                }
            }
        } catch (ExecutionException e) {
            lagging.add("the partitions cannot be described: " + Causes.message(e));
        }
        return lagging;
    }
}
