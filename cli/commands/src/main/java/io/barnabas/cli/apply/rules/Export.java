package io.barnabas.cli.apply.rules;

import io.barnabas.cli.access.Payer;
import io.barnabas.cli.access.Rules;
import io.barnabas.cli.apply.rules.ConfigurationFile.Place;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The file that describes a cluster.
 *
 * @param configuration with the versions of each subject numbered from 1, as an empty registry will number them
 * @param warnings the rules that are left out, and the reasons why an empty registry would refuse the file
 */
public record Export(Configuration configuration, String yaml, List<String> warnings) {

    /** @throws IllegalArgumentException when the cluster has something that a file cannot express */
    public static Export of(Configuration cluster) {
        ApplyPlan trial = planForEmptyRegistry(renumbered(cluster, (subject, number) -> true));
        Set<Place> forced = trial.changes().stream()
                .filter(change -> change.action() instanceof Action.Request request && request.force())
                .map(change -> new Place(change.resource(), change.property()))
                .collect(Collectors.toSet());
        Configuration exported = renumbered(
                cluster,
                (subject, number) ->
                        forced.contains(new Place(Resource.subject(subject), SchemaPlanner.property(number))));
        List<String> warnings = removeRulesThatNeverMatch(exported);
        trial.mistakes().forEach(mistake -> warnings.add("an empty cluster will reject " + mistake.message()));
        String yaml = ConfigurationWriter.yaml(exported);
        requireFaithful(exported, yaml);
        return new Export(exported, yaml, warnings);
    }

    /** Removes the ACLs and quotas that {@code apply} would reject, and returns a warning for each. */
    private static List<String> removeRulesThatNeverMatch(Configuration exported) {
        List<String> warnings = new ArrayList<>();
        for (AclBinding acl : List.copyOf(exported.acls())) {
            AclBindings.validationErrorAsNew(acl, exported::impliesSchedule).ifPresent(reason -> {
                exported.acls().remove(acl);
                warnings.add("the export omits '" + Rules.show(acl) + "', because " + reason);
            });
        }
        for (Resource quota : List.copyOf(exported.configured(Section.QUOTAS))) {
            Payer.parse(quota.name()).validationErrorAsNew().ifPresent(reason -> {
                exported.settings().remove(quota);
                warnings.add("the export omits '" + quota.name() + "', because " + reason);
            });
        }
        return warnings;
    }

    /** Copies the sections that were asked for. */
    private static Configuration renumbered(Configuration cluster, BiPredicate<String, Integer> isForced) {
        Configuration copy = Configuration.empty();
        copy.sections().addAll(cluster.sections());
        copy.acls().addAll(cluster.acls());
        if (cluster.sections().contains(Section.SPACES)) {
            copy.spaces().putAll(cluster.spaces());
            copy.acls().removeAll(cluster.aclsOfSpaces());
        }
        copy.settings().putAll(cluster.settings());
        copy.settings().keySet().removeIf(resource -> !cluster.sections().contains(resource.section()));
        if (cluster.sections().contains(Section.TOPICS)) {
            copy.topics().putAll(cluster.topics());
        }
        if (cluster.sections().contains(Section.SCHEMAS)) {
            cluster.schemas().forEach((subject, versions) -> {
                int number = 0;
                for (SchemaVersion version : versions.values()) {
                    List<SchemaVersion.Reference> references = version.references().stream()
                            .map(reference -> renumbered(cluster, subject, reference))
                            .toList();
                    number++;
                    copy.addVersion(subject, number, version.with(references, isForced.test(subject, number)));
                }
            });
        }
        return copy;
    }

    private static SchemaVersion.Reference renumbered(
            Configuration cluster, String owner, SchemaVersion.Reference reference) {
        SortedMap<Integer, SchemaVersion> versions = cluster.versionsOf(reference.target(owner));
        if (!versions.containsKey(reference.version())) {
            throw new IllegalArgumentException("subject " + owner + " refers to version " + reference.version() + " of "
                    + reference.subject() + ", which is deleted");
        }
        return reference.withVersion(versions.headMap(reference.version()).size() + 1);
    }

    /** A history may have steps that today's compatibility level refuses; the plan shows which need {@code force}. */
    private static ApplyPlan planForEmptyRegistry(Configuration configuration) {
        ClusterState empty = ClusterState.empty();
        configuration.sections().stream()
                .filter(Section::isOfRegistry)
                .forEach(empty.configuration().sections()::add);
        return ApplyPlanner.plan(new ConfigurationFile(configuration, Map.of(), Set.of(), true, 1, 0), empty, false);
    }

    /** Reads the text back, so that an odd name or value never becomes another one unnoticed. */
    private static void requireFaithful(Configuration exported, String yaml) {
        if (exported.sections().isEmpty()) {
            throw new IllegalArgumentException("the cluster has none of the sections");
        }
        ConfigurationFile file = ConfigurationParser.parse(yaml, exported.sections());
        Configuration read = file.configuration();
        Stream<String> settings = exported.settings().keySet().stream()
                .flatMap(resource -> PlanDraft.settingChanges(Stage.SETTINGS, resource, read, exported).stream())
                .map(change -> change.resource() + ": " + change.property());
        Stream<String> acls = exported.acls().stream()
                .filter(acl -> !read.acls().contains(acl))
                .map(AclBinding::toString);
        Stream<String> subjects = exported.schemas().keySet().stream()
                .filter(subject -> !read.versionsOf(subject).equals(exported.versionsOf(subject)))
                .map(subject -> Resource.subject(subject).toString());
        Stream<String> spaces = exported.spaces().values().stream()
                .filter(space -> !space.equals(read.spaces().get(space.prefix())))
                .map(space -> "space " + space.prefix());
        List<String> changed = Stream.of(
                        file.mistakes().stream().map(Mistake::message), settings, acls, subjects, spaces)
                .flatMap(Function.identity())
                .toList();
        if (!changed.isEmpty()) {
            throw new IllegalArgumentException("the file format cannot represent " + Words.some(changed));
        }
    }
}
