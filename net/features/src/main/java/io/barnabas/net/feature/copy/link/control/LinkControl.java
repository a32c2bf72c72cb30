package io.barnabas.net.feature.copy.link.control;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.LinkRules;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LinkChange;
import io.barnabas.net.admin.message.link.LinkSpec;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.control.SelectionCheck.Selected;
import io.barnabas.net.feature.copy.link.source.SourceSettings;
import io.barnabas.net.feature.copy.mirror.rules.TopicSelection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates, updates, pauses, resumes and deletes links. Its methods block, and fail with a {@link AdminException}. */
public final class LinkControl {

    private final PeerAccess broker;
    private final LinkCalls calls;

    public LinkControl(PeerAccess broker, LinkCalls calls) {
        this.broker = broker;
        this.calls = calls;
    }

    public LinkChange create(String name, LinkSpec spec) {
        MetadataImage image = broker.image();
        UUID id = Optional.ofNullable(spec.id()).orElseGet(UUID::randomUUID);
        if (image.links().withId(id).isEmpty()) {
            LinkRules.creationError(image, name, Link.State.ACTIVE).ifPresent(error -> {
                throw AdminException.refused(error);
            });
        }
        requireValid(image, spec);
        SourceCheck.Checked checked = SourceCheck.check(broker, name, spec);
        Selected selected = SelectionCheck.check(image, name, checked.definition());
        LinkCommand create = new LinkCommand.CreateLink(id, name, checked.definition(), broker.nowMs());
        return change(apply(image, create, spec), name, checked, selected, List.of());
    }

    public LinkChange update(String name, LinkSpec spec) {
        MetadataImage image = broker.image();
        Link link = LinkCalls.named(image, name);
        // The state of the link may forbid any update, which is a better message than that the source is down.
        rehearse(image, new LinkCommand.UpdateLink(link.ref(), link.definition()));
        requireValid(image, spec);
        SourceCheck.Checked checked = SourceCheck.check(broker, name, merged(link, spec));
        LinkCommand update = new LinkCommand.UpdateLink(link.ref(), checked.definition());
        if (spec.topics() == null) {
            return change(apply(image, update, spec), name, checked, Selected.UNCHANGED, List.of());
        }
        if (link.state() == Link.State.REVERSING) {
            throw AdminException.refused("link '" + name + "' is being reversed; change its topics when it is active");
        }
        rehearse(image, update);
        Selected selected = SelectionCheck.check(image, name, checked.definition());
        MetadataImage updated = apply(image, update, spec);
        // After the update no topic of the old selection can be added any more, so none is missed here.
        Link next = LinkCalls.named(updated, name);
        List<TopicInfo> released = unselected(updated, next);
        if (!released.isEmpty()) {
            List<UUID> ids = released.stream().map(TopicInfo::id).toList();
            updated = apply(updated, new LinkCommand.ReleaseMirrorTopics(next.ref(), ids), spec);
        }
        return change(updated, name, checked, selected, released);
    }

    public LinkView setPaused(String name, boolean isPaused) {
        Link link = LinkCalls.named(broker.image(), name);
        MetadataImage image = calls.propose(new LinkCommand.SetLinkPaused(link.ref(), isPaused, broker.nowMs()));
        return LinkViews.brief(image, LinkCalls.named(image, name));
    }

    public LinkView clearGaps(String name) {
        Link link = LinkCalls.named(broker.image(), name);
        MetadataImage image = calls.propose(new LinkCommand.ClearMirrorGaps(link.ref()));
        return LinkViews.brief(image, LinkCalls.named(image, name));
    }

    /** Deletes the link of that id, unless it is gone already. */
    public LinkView.All delete(UUID id) {
        // A new leader of the quorum may not have applied the link's creation yet.
        MetadataImage image = calls.propose(MetadataCommand.NOTHING);
        return LinkViews.all(image.links()
                .withId(id)
                .map(link -> calls.propose(new LinkCommand.DeleteLink(link.ref())))
                .orElse(image));
    }

    /** Checks the selection and the replication factor. */
    public static void requireValid(MetadataImage image, LinkSpec spec) {
        SelectionCheck.selection(requireNonNullElse(spec.topics(), List.of()));
        int nodes = NodeOverrides.stayingNodes(image).size();
        Integer factor = spec.replicationFactor();
        if (factor != null && factor > nodes) {
            throw AdminException.refused("replication factor " + factor
                    + " needs that many nodes, but this cluster has " + Words.count(nodes, "node"));
        }
    }

    private static LinkSpec merged(Link link, LinkSpec spec) {
        List<String> addresses =
                requireNonNullElse(spec.addresses(), link.source().addresses());
        // Otherwise the password could be read by pointing the link at a server of one's own.
        if (spec.settings() == null
                && SourceSettings.hasLogin(link.source().secretSettings())
                && !link.source().addresses().containsAll(addresses)) {
            throw AdminException.refused(
                    "the stored password is not sent to a new address; specify --source-config together"
                            + " with --from");
        }
        Optional<Integer> factor =
                Optional.ofNullable(spec.replicationFactor()).or(link.definition()::replicationFactor);
        return new LinkSpec(
                link.id(),
                addresses,
                requireNonNullElse(spec.settings(), link.source().secretSettings()),
                requireNonNullElse(spec.topics(), link.definition().topics()),
                factor.orElse(null),
                spec.dryRun());
    }

    private static List<TopicInfo> unselected(MetadataImage image, Link link) {
        TopicSelection selection = SelectionCheck.selection(link.definition().topics());
        return link.mirrors().keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .filter(topic -> !topic.name().equals(TopicNames.SCHEMAS)
                        && !selection.includes(topic.name(), ScheduleTopics.isSchedule(topic)))
                .sorted(Comparator.comparing(TopicInfo::name))
                .toList();
    }

    private MetadataImage apply(MetadataImage image, LinkCommand command, LinkSpec spec) {
        return spec.dryRun() ? rehearse(image, command) : calls.propose(command);
    }

    /** Returns the image that a command would make, without proposing it. */
    public static MetadataImage rehearse(MetadataImage image, LinkCommand command) {
        return switch (MetadataRules.apply(image, command, image.index() + 1)) {
            case Outcome.Changed changed -> changed.image();
            case Outcome.Refused refused -> throw AdminException.refused(refused.message());
        };
    }

    private static LinkChange change(
            MetadataImage image,
            String name,
            SourceCheck.Checked checked,
            Selected selected,
            List<TopicInfo> released) {
        return new LinkChange(
                LinkViews.brief(image, LinkCalls.named(image, name)),
                selected.topics(),
                selected.partitions(),
                released.stream().map(TopicInfo::name).toList(),
                Stream.concat(checked.warnings().stream(), selected.warnings().stream())
                        .toList());
    }
}
