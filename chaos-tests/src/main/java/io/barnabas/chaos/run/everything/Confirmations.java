package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Inspection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Confirms with an admin client the results that commands have reported. For one thread. */
final class Confirmations {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final PlanLedger ledger;

    /** Whether a command has ended without success, so that the cluster may still carry it out at any time. */
    private boolean hasOpenOrder;

    /** Requests of an admin client, and their result. */
    interface Question<T> {
        T ask(Admin admin) throws InterruptedException, ExecutionException;
    }

    Confirmations(PlanLedger ledger) {
        this.ledger = ledger;
    }

    void noteOpenOrder() {
        hasOpenOrder = true;
    }

    /** Returns the answer, unless there is none, or a fault or another command could hide or change it. */
    <T> Optional<T> ask(PlanSite site, Question<T> question) throws InterruptedException {
        if (hasOpenOrder
                || !site.machines().areWell()
                || ledger.hasDamage()
                || site.recoveries().hasRecovered()) {
            return Optional.empty();
        }
        try (Admin admin = site.admin()) {
            return Optional.of(question.ask(admin));
        } catch (ExecutionException e) {
            // No answer is no wrong answer.
            return Optional.empty();
        }
    }

    /** Notes whether the result of a command is seen within a few seconds. */
    void confirm(PlanSite site, String command, Question<Boolean> result) throws InterruptedException {
        long deadlineMs = ledger.nowMs() + TIMEOUT.toMillis();
        ask(site, admin -> {
                    boolean isSeen = result.ask(admin);
                    while (!isSeen && ledger.nowMs() < deadlineMs) {
                        Thread.sleep(PAUSE);
                        isSeen = result.ask(admin);
                    }
                    return isSeen;
                })
                .ifPresent(isSeen -> ledger.note(Inspection.success(command, isSeen)));
    }

    /** Returns the nodes of each partition of some topics. */
    static List<Set<Integer>> replicas(Admin admin, Collection<String> topics)
            throws InterruptedException, ExecutionException {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(description -> description.partitions().stream())
                .map(partition -> partition.replicas().stream().map(Node::id).collect(Collectors.toSet()))
                .toList();
    }

    /** Returns a line for each setting that was made for one of the topics. */
    static Set<String> settings(Admin admin, Collection<String> topics)
            throws InterruptedException, ExecutionException {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        return admin.describeConfigs(resources).all().get().entrySet().stream()
                .flatMap(topic -> topic.getValue().entries().stream()
                        .filter(setting -> setting.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                        .map(setting -> topic.getKey().name() + " " + setting.name() + "=" + setting.value()))
                .collect(Collectors.toSet());
    }
}
