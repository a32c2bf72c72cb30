package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.data.ClusterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The clusters that share nothing with the first one but its bucket: a clone, a staging cluster, and the target of a
 * restore. Each has one node, in a network without a route to any other node. For one thread.
 */
final class OtherClusters implements AutoCloseable {
    /** A topic that only clones and staging clusters have, and that therefore identifies their backups. */
    private static final String FOREIGN_TOPIC = "rehearsal";

    private static final Duration UPLOAD = Duration.ofSeconds(60);

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanSite first;
    private final PlanLedger ledger;
    private final Function<Path, ChaosCluster.Options> options;
    private final List<ChaosCluster> all = new ArrayList<>();
    private final List<PlanSite> clones = new ArrayList<>();

    /** @param options the options of a cluster of one node in a directory */
    OtherClusters(RandomPlan plan, Clusters clusters, Function<Path, ChaosCluster.Options> options) {
        this.plan = plan;
        this.clusters = clusters;
        this.first = clusters.first();
        this.ledger = clusters.ledger();
        this.options = options;
    }

    List<ChaosCluster> all() {
        return all;
    }

    /** Rehearses a recovery on a snapshot of node 1, and then shortens the retention of the clone's tiered topics. */
    void startClone() throws InterruptedException {
        PlanSite clone = install("clone", first.cluster().clusterId());
        clone.cluster().loseDisk(1);
        first.machines()
                .whileFrozen(
                        List.of(1),
                        node -> first.disks()
                                .copyTo(node, clone.cluster().node(1).data()));
        first.bucket().noteClone();
        Terminal terminal = clone.terminal();
        if (!terminal.runOn(1, "quorum recover --yes", Terminal.Wait.RECOVERY)
                .output()
                .contains("The metadata is recovered")) {
            if (!first.disks().wasChanged(1) && !first.machines().isRetired(1)) {
                ledger.unresolved.add("a recovery cannot be rehearsed on a copy of node 1");
            }
            return;
        }
        clone.cluster().startMembers(_ -> {});
        clones.add(clone);
        terminal.runInside(1, "topic create " + FOREIGN_TOPIC + " --replication-factor 1", Terminal.Wait.USUAL);
        for (PlanTopic topic : tiered()) {
            terminal.runInside(1, "config set topic:" + topic.name() + " retention.ms=3000", Terminal.Wait.USUAL);
        }
        terminal.runInside(1, "quorum confirm-settings --yes", Terminal.Wait.USUAL);
    }

    void stopClones() {
        clones.forEach(clone -> clone.cluster().node(1).kill());
        clones.clear();
    }

    /** Ends the manual's recipe for a rehearsal: a fork, and the recovery of the partitions that waited for it. */
    void forkClones() throws InterruptedException {
        first.bucket().mount();
        for (PlanSite clone : clones) {
            Terminal.Result fork = clone.terminal().runInside(1, "storage fork --yes", Terminal.Wait.LONG);
            if (fork.exit() != 0) {
                ledger.unresolved.add(
                        "the clone cannot be forked: " + fork.output().strip());
                return;
            }
            clone.terminal()
                    .runInside(
                            1, "partition recover --yes " + tiered().getFirst().name(), Terminal.Wait.USUAL);
        }
    }

    /** Lets a cluster with the same cluster id upload other records to topics of the same names. */
    void shareBucket() throws InterruptedException {
        PlanSite staging = install("staging", first.cluster().clusterId());
        staging.cluster().startMembers(_ -> {});
        Set<String> keys = new HashSet<>();
        KafkaClients kafka = new KafkaClients(staging.cluster().endpoint(), ClientProfile.DEFAULT);
        try (Admin admin = staging.cluster().admin();
                var producer = kafka.producer(Map.of(), new StringSerializer(), new StringSerializer())) {
            Topics.creates(new NewTopic(FOREIGN_TOPIC, 1, (short) 1), admin);
            Topics.set(admin, ConfigResource.Type.BROKER, "", first.bucket().settings());
            for (PlanTopic topic : tiered()) {
                Topics.creates(
                        new NewTopic(topic.name(), 1, (short) 1).configs(Map.of("remote.storage.enable", "true")),
                        admin);
                String key = "staging-" + ledger.nextNumber();
                producer.send(new ProducerRecord<>(topic.name(), key, "")).get();
                keys.add(key);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the staging cluster does not work: " + Causes.message(e), e);
        }
        if (!ledger.await(UPLOAD, () -> first.bucket().keysOfOthers().containsAll(keys))) {
            ledger.unresolved.add("a second cluster does not upload to the shared bucket");
        }
        staging.machines().stop(List.of(1));
    }

    /** Restores the first cluster's backup into a new cluster, which runs until its records are compared at the end. */
    void restoreCluster(PlanStep.Manner manner) throws InterruptedException {
        PlanSite target = install("restored", ClusterId.random());
        target.cluster().startMembers(_ -> {});
        Set<String> uploaded = first.bucket().keysOnNoDisk(first.disks());
        String command = "restore " + first.bucket().url() + " --replication-factor 1 --config retention.ms=-1";
        String choice = "--cluster " + first.bucket().storageId().orElseThrow();
        for (Terminal.Wait wait : Terminal.Wait.LONG.in(manner)) {
            Terminal.Result result = target.terminal().run(command, wait);
            if (result.exit() != 0 && result.output().contains(choice)) {
                result = target.terminal().run(command + " " + choice, wait);
            }
            if (result.exit() != 0 && result.output().contains("objects to the owner")) {
                // The operator knows that the cluster which objects is a clone. The checks show whether that is true.
                result = target.terminal().run(command + " " + choice + " --accept-rollback", wait);
            }
            if (result.exit() == 0 || result.output().contains("Clients can write")) {
                for (PlanTopic topic : tiered()) {
                    ledger.restored.add(
                            PlanLedger.Restored.of(target, topic.name(), topic.name(), result.output(), uploaded));
                }
                new Confirmations(ledger)
                        .confirm(
                                target,
                                command,
                                admin -> isOfFirst(admin.listTopics().names().get()));
                return;
            }
            if (wait != Terminal.Wait.BRIEF
                    && !ledger.hasDamage()
                    && !first.recoveries().hasRecovered()) {
                ledger.unresolved.add(
                        "the cluster cannot be restored: " + result.output().strip());
            }
        }
    }

    private boolean isOfFirst(Set<String> topics) {
        return !topics.contains(FOREIGN_TOPIC)
                && (plan.has(Action.RECREATE_TOPIC)
                        || plan.topics().stream().map(PlanTopic::name).allMatch(topics::contains));
    }

    private List<PlanTopic> tiered() {
        return plan.topicsWith(PlanTopic.Feature.TIERING);
    }

    /** Mounts the bucket, and returns a cluster that is formatted but not started. */
    private PlanSite install(String name, String clusterId) throws InterruptedException {
        first.bucket().mount();
        if (!ledger.await(UPLOAD, () -> first.bucket().storageId().isPresent())) {
            throw new IllegalStateException(
                    "the cluster has no directory in " + first.bucket().url());
        }
        Path directory = clusters.directory().resolve(name + "-" + (all.size() + 1));
        all.add(ChaosCluster.install(options.apply(directory), clusterId));
        try {
            return PlanSite.of(all.getLast(), directory, ledger, clusters.commentary());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot prepare " + directory, e);
        }
    }

    @Override
    public void close() {
        all.forEach(ChaosCluster::close);
    }
}
