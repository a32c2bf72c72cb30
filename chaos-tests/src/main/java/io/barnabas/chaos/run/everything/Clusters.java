package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.RunPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The cluster that the faults of a plan hit, and its standby if it has one. */
record Clusters(PlanSite first, Optional<Standby> standby, Path directory, PlanLedger ledger, Commentary commentary) {

    static Clusters of(RunPlan.Stage stage, Path directory) throws IOException {
        PlanLedger ledger = new PlanLedger(stage.recorder());
        Commentary commentary = stage.commentary();
        PlanSite first = PlanSite.of(stage.first(), directory, ledger, commentary);
        if (stage.pair().isEmpty()) {
            return new Clusters(first, Optional.empty(), directory, ledger, commentary);
        }
        ClusterPair pair = stage.pair().get();
        PlanSite second = PlanSite.of(pair.second(), directory.resolve(Standby.NAME), ledger, commentary);
        return new Clusters(
                first, Optional.of(new Standby(pair, first, second, ledger)), directory, ledger, commentary);
    }

    List<PlanSite> all() {
        return standby.map(link -> List.of(first, link.second())).orElse(List.of(first));
    }

    /** For any thread. */
    boolean hasFailedOver() {
        return standby.filter(Standby::hasFailedOver).isPresent();
    }

    /** Returns the cluster that clients should use. For any thread. */
    PlanSite primary() {
        return hasFailedOver() ? all().getLast() : first;
    }

    /** Ends all faults, and returns whether the clusters have become healthy, with one of them following the other. */
    boolean heal(Topics topics) throws InterruptedException {
        commentary.say("ending all faults");
        standby.ifPresent(link -> link.isolate(false));
        for (PlanSite site : all()) {
            if (!new Healing(site, ledger, topics).run()) {
                return false;
            }
        }
        return standby.isEmpty() || standby.get().settle();
    }

    /** Counts the copies. The nodes stay frozen, since a replica that moves could be missed on both disks. */
    Fact.Stored countCopies(RandomPlan plan) {
        all().forEach(site -> site.cluster().nodes().forEach(ChaosNode::freeze));
        Set<String> elsewhere = new HashSet<>();
        for (PlanSite site : all()) {
            if (!site.equals(primary())) {
                elsewhere.addAll(site.disks().count().keySet());
                elsewhere.addAll(site.bucket().keys());
            }
        }
        Set<String> doubled = ledger.placed()
                .filter(write -> plan.keepsTwoCopies(write.topic()))
                .map(Write::key)
                .collect(Collectors.toSet());
        return new Fact.Stored(
                primary().disks().count(),
                primary().bucket().keys(),
                elsewhere,
                first.disks().reduced(),
                first.disks().destroyed(doubled),
                producerIds(),
                all().stream()
                        .flatMap(site -> site.machines().crashesMs().stream())
                        .toList());
    }

    /** Returns the producer ids with which each key is stored, once the disks were read. */
    private Map<String, Set<Long>> producerIds() {
        Map<String, Set<Long>> ids = new HashMap<>();
        all().forEach(site -> site.disks()
                .producerIds()
                .forEach((key, some) ->
                        ids.computeIfAbsent(key, _ -> new HashSet<>()).addAll(some)));
        return ids;
    }
}
