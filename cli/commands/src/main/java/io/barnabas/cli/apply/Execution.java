package io.barnabas.cli.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.apply.rules.Action;
import io.barnabas.cli.apply.rules.ApplyPlan;
import io.barnabas.cli.apply.rules.Change;
import io.barnabas.cli.apply.rules.Resource;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.apply.rules.Stage;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.topic.ReplicationChange;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import picocli.CommandLine;

/** Makes the changes of a plan, stage by stage. It ends with the first stage in which the cluster refuses something. */
final class Execution {

    /** The number of ACLs in one request; Kafka takes 10,000. */
    private static final int ACL_PAGE = 5_000;

    private final Clients clients;
    private final Admin admin;
    private final ChangeRequests requests;
    private final boolean sharesRacks;
    private final CommandLine commandLine;
    private final PrintWriter messages;

    /** @param admin a client that waits for {@link ChangeRequests#TIMEOUT} */
    Execution(Clients clients, Admin admin, boolean sharesRacks, CommandLine commandLine, PrintWriter messages) {
        this.clients = clients;
        this.admin = admin;
        this.requests = new ChangeRequests(clients.cluster(), admin, false);
        this.sharesRacks = sharesRacks;
        this.commandLine = commandLine;
        this.messages = messages;
    }

    /** Returns the reason for each resource that was refused; none when all changes are made. */
    Map<Resource, String> run(ApplyPlan plan) {
        for (Map.Entry<Stage, List<Change>> stage : plan.stages().entrySet()) {
            List<Change> changes = stage.getValue();
            Map<Resource, String> refusals = switch (changes.getFirst().action()) {
                case Action.CreateTopic _, Action.AddPartitions _, Action.Setting _ ->
                    requests.send(stage.getKey(), ChangeRequests.byResource(changes));
                case Action.Replicate _ -> replicate(changes);
                case Action.DeleteTopic _ -> deleteTopics(changes);
                case Action.AddAcl _, Action.RemoveAcl _ -> changeAcls(changes);
                case Action.Request _ -> changeRegistry(changes);
                case Action.ReplaceSpace _ -> replaceSpaces(clients, changes, false);
            };
            if (!refusals.isEmpty()) {
                return refusals;
            }
        }
        return Map.of();
    }

    static Map<Integer, List<Change>> byFactor(List<Change> changes) {
        Map<Integer, List<Change>> groups = new TreeMap<>();
        for (Change change : changes) {
            if (change.action() instanceof Action.Replicate replicate) {
                groups.computeIfAbsent(replicate.factor(), _ -> new ArrayList<>())
                        .add(change);
            }
        }
        return groups;
    }

    static List<String> topics(List<Change> changes) {
        return changes.stream().map(change -> change.resource().name()).toList();
    }

    private Map<Resource, String> replicate(List<Change> changes) {
        byFactor(changes).forEach((factor, ofFactor) -> {
            ReplicationChange change =
                    new ReplicationChange(clients.cluster(), clients.admin(), topics(ofFactor), factor, sharesRacks);
            change.begin(messages);
            try (Progress progress = new Progress(commandLine)) {
                change.await(progress);
            }
        });
        return Map.of();
    }

    static Map<Resource, String> replaceSpaces(Clients clients, List<Change> changes, boolean dryRun) {
        Map<Resource, String> refusals = new TreeMap<>();
        for (Change change : changes) {
            if (change.action() instanceof Action.ReplaceSpace replace) {
                clients.spaces()
                        .refusal(replace.expected(), replace.wanted(), dryRun)
                        .ifPresent(reason -> refusals.put(change.resource(), reason));
            }
        }
        return refusals;
    }

    private Map<Resource, String> deleteTopics(List<Change> changes) {
        Map<Resource, String> refusals = new TreeMap<>();
        for (List<String> page : Clients.pages(topics(changes))) {
            admin.deleteTopics(page)
                    .topicNameValues()
                    .forEach((name, answer) ->
                            requests.refusal(answer).ifPresent(reason -> refusals.put(Resource.topic(name), reason)));
        }
        return refusals;
    }

    /** Sends the rules about the cluster last when they restrict, since they decide who may send the others. */
    private Map<Resource, String> changeAcls(List<Change> changes) {
        boolean allows = changes.getFirst().stage() == Stage.ALLOWING_ACLS;
        for (List<Change> page : (allows ? changes : changes.reversed())
                .stream().gather(Gatherers.windowFixed(ACL_PAGE)).toList()) {
            KafkaFuture<?> answer = page.getFirst().isRemoval()
                    ? admin.deleteAcls(ChangeRequests.actions(page, Action.RemoveAcl.class)
                                    .map(removal -> removal.acl().toFilter())
                                    .toList())
                            .all()
                    : admin.createAcls(ChangeRequests.actions(page, Action.AddAcl.class)
                                    .map(Action.AddAcl::acl)
                                    .toList())
                            .all();
            Optional<String> refusal = requests.refusal(answer);
            if (refusal.isPresent()) {
                return Map.of(Resource.whole(Section.ACLS), refusal.get());
            }
        }
        return Map.of();
    }

    private Map<Resource, String> changeRegistry(List<Change> changes) {
        for (Change change : changes) {
            try {
                send((Action.Request) change.action());
            } catch (RegistryRefusal e) {
                return Map.of(change.resource(), change.property() + ": " + e.getMessage());
            }
        }
        return Map.of();
    }

    private void send(Action.Request request) {
        RegistryClient registry = clients.registry();
        String path = request.path().stream()
                .map(part -> "/" + RegistryClient.encoded(part))
                .collect(Collectors.joining());
        switch (request.method()) {
            case "PUT" -> registry.put(path, request.body());
            case "DELETE" -> registry.delete(path);
            default -> {
                JsonNode answer = registry.post(path + (request.force() ? "?force=true" : ""), request.body());
                String subject = request.path().get(1);
                // Older registries answer only with the id.
                JsonNode version =
                        answer.has("version") ? answer : registry.post(RegistryClient.subject(subject), request.body());
                if (version.path("version").asInt() != request.version().orElseThrow()) {
                    throw new CommandFailedException(
                            "another client has changed subject " + subject + " in the meantime");
                }
            }
        }
    }
}
