package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.SourcePosition;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/** Remembers the {@link SourcePosition} of a link, and notices when the source returns with older metadata. For any thread. */
final class SourceHistory {

    private final Standby standby;

    SourceHistory(Standby standby) {
        this.standby = standby;
    }

    boolean isReverted() {
        return standby.link().items().contains(Link.SOURCE_REVERTED);
    }

    /** Stores the source's position, or that it is reverted. Returns whether it is known to continue the stored one. */
    synchronized boolean check(Node source) {
        if (isReverted()) {
            return false;
        }
        Set<String> stored = standby.owned(ItemKind.SOURCE_POSITION);
        Optional<SourceState> state;
        try {
            state = SourceQuestions.ask(
                    standby.link(), source, AdminApis.SOURCE_STATE, new SourceState.Question(List.of(), null));
        } catch (AdminException _) {
            return false;
        }
        if (state.isEmpty()) {
            return true;
        }
        SourcePosition now = state.get().position();
        boolean hasGoneBack = stored.stream().map(SourcePosition::parse).anyMatch(now::isRevertedFrom);
        standby.apply(new LinkCommand.MirrorItems(
                standby.ref(),
                List.of(hasGoneBack ? Link.SOURCE_REVERTED : ItemKind.SOURCE_POSITION.key(now.text())),
                stored.stream().map(ItemKind.SOURCE_POSITION::key).toList(),
                LinkCommand.ItemChanges.NONE));
        if (!hasGoneBack) {
            mirrorHolds(state.get().held());
        }
        return !hasGoneBack;
    }

    /** Keeps the retention of this cluster from deleting the records whose dead letters the source cannot write. */
    private void mirrorHolds(List<SourceState.Held> held) {
        Map<String, TopicInfo> mirrors = standby.mirrors();
        Set<StuckLetters> wanted = held.stream()
                .flatMap(one -> Stream.ofNullable(mirrors.get(one.topic()))
                        .filter(topic -> topic.partition(one.partition()).isPresent())
                        .map(topic -> new StuckLetters(topic.id(), one.partition())))
                .collect(Collectors.toSet());
        Set<StuckLetters> stored = StuckLetters.all(standby.image()).stream()
                .filter(hold -> standby.link().mirror(hold.topicId()).isPresent())
                .collect(Collectors.toSet());
        if (!wanted.equals(stored)) {
            standby.apply(new SafetyCommand.ChangeStuckLetters(
                    List.copyOf(wanted),
                    stored.stream().filter(hold -> !wanted.contains(hold)).toList()));
        }
    }

    Optional<LinkProblem> problem() {
        return standby.image()
                .links()
                .withId(standby.ref().id())
                .filter(link -> link.items().contains(Link.SOURCE_REVERTED))
                .map(link -> new LinkProblem(
                        LinkProblem.Kind.NOT_MIRRORED,
                        "The source has returned with older metadata, so the link mirrors no removals, shorter retentions, users, ACLs or quotas.",
                        "Fail over, or repeat the lost changes at the source and then run 'barnabas link clear-gaps "
                                + link.name() + "'."));
    }
}
