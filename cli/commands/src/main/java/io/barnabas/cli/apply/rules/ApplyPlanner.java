package io.barnabas.cli.apply.rules;

import io.barnabas.cli.access.Rules;
import io.barnabas.net.common.security.AclBindings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/** Computes the changes that make a cluster match a file. Only the sections that the file has are compared. */
public final class ApplyPlanner {

    private final ClusterState cluster;
    private final Configuration wanted;
    private final Configuration present;
    private final PlanDraft draft;

    private ApplyPlanner(ConfigurationFile file, ClusterState cluster, boolean prunes) {
        this.cluster = cluster;
        this.wanted = file.configuration();
        this.present = cluster.configuration();
        this.draft = new PlanDraft(file, prunes);
    }

    /** @param prune whether the plan removes what the file lacks */
    public static ApplyPlan plan(ConfigurationFile file, ClusterState cluster, boolean prune) {
        Set<Mistake> mistakes = new TreeSet<>(file.mistakes());
        if (prune && mistakes.isEmpty()) {
            reasonNotToPrune(file).ifPresent(reason -> mistakes.add(new Mistake(file.lastLine(), reason)));
        }
        // What the file has in a line with a mistake would seem to be missing.
        ApplyPlan plan = new ApplyPlanner(file, cluster, prune && mistakes.isEmpty()).compare();
        plan.mistakes().addAll(mistakes);
        return plan;
    }

    private static Optional<String> reasonNotToPrune(ConfigurationFile file) {
        if (!file.isComplete()) {
            return Optional.of("--prune needs '...' as the last line, which shows that the file is not truncated");
        }
        return file.configuration().isEmpty()
                ? Optional.of("the file lists no resources, so --prune would delete everything in its sections")
                : Optional.empty();
    }

    private ApplyPlan compare() {
        cluster.unreadable().forEach((resource, reason) -> draft.refuse(resource, "", "cannot be read: " + reason));
        cluster.absent().forEach((section, reason) -> {
            if (hasEntries(section)) {
                draft.refuse(
                        Resource.whole(section), "", reason + "; remove the section, or choose others with --only");
            }
        });
        Set<Section> sections = new HashSet<>(wanted.sections());
        sections.retainAll(present.sections());

        TopicPlanner topics = new TopicPlanner(wanted, cluster, draft);
        if (sections.contains(Section.NODES)) {
            topics.planDefaults();
        }
        if (sections.contains(Section.TOPICS)) {
            topics.planTopics();
        }
        Stream.of(Section.GROUPS, Section.CLIENT_METRICS, Section.QUOTAS)
                .filter(sections::contains)
                .forEach(this::planSettings);
        if (sections.contains(Section.SPACES)) {
            new SpacePlanner(wanted, present, draft).plan();
        }
        if (sections.contains(Section.ACLS)) {
            planAcls();
        }
        if (sections.stream().anyMatch(Section::isOfRegistry)) {
            new SchemaPlanner(wanted, cluster, draft).plan();
        }
        return draft.plan();
    }

    private boolean hasEntries(Section section) {
        return !wanted.configured(section).isEmpty()
                || (section == Section.SPACES && !wanted.spaces().isEmpty())
                || (section == Section.ACLS && !wanted.acls().isEmpty())
                || (section == Section.SCHEMAS && !wanted.schemas().isEmpty());
    }

    private void planSettings(Section section) {
        Stage stage = section == Section.QUOTAS ? Stage.QUOTAS : Stage.SETTINGS;
        for (Resource resource : PlanDraft.configured(section, wanted, present)) {
            PlanDraft.settingChanges(stage, resource, wanted, present).forEach(draft::add);
        }
    }

    private void planAcls() {
        for (AclBinding acl : missing(wanted.acls(), present.acls())) {
            AclBindings.validationErrorAsNew(
                            acl, topic -> cluster.schedules().contains(topic) || wanted.impliesSchedule(topic))
                    .ifPresent(reason -> draft.refuse(AclEntries.resource(acl), AclEntries.shown(acl), reason));
            draft.add(new Change(
                    AclEntries.allows(acl) ? Stage.ALLOWING_ACLS : Stage.DENYING_ACLS,
                    AclEntries.resource(acl),
                    AclEntries.shown(acl),
                    Optional.empty(),
                    Optional.of(""),
                    List.of(),
                    new Action.AddAcl(acl)));
        }
        Set<AclBinding> staying = new HashSet<>(wanted.acls());
        staying.addAll(present.aclsOfSpaces());
        staying.addAll(wanted.aclsOfSpaces());
        for (AclBinding acl : missing(present.acls(), staying)) {
            draft.add(new Change(
                    Stage.REMOVED_ACLS,
                    AclEntries.resource(acl),
                    AclEntries.shown(acl),
                    Optional.of(""),
                    Optional.empty(),
                    List.of("This deletes the ACL: " + Rules.show(acl) + "."),
                    new Action.RemoveAcl(acl)));
        }
    }

    private static List<AclBinding> missing(Set<AclBinding> acls, Set<AclBinding> from) {
        return acls.stream()
                .filter(acl -> !from.contains(acl))
                .sorted(AclEntries.ORDER)
                .toList();
    }
}
