package io.barnabas.net.feature.copy.link;

import io.barnabas.metadata.MetadataBarrier;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.SourcePosition;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.security.access.Access;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answers of this cluster to the links of its standbys. */
record SourceAnswers(BrokerView broker, MetadataQuorum quorum, MetadataBarrier barrier) {

    /** An answer takes no further partition once it has this many runs. */
    private static final int PAGE_RUNS = 50_000;

    /** The most runs for an earlier release, which cannot ask for more pages. */
    private static final int MAX_RUNS = 500_000;

    /** Returns those of the topics that were never recovered, and have given up no records. */
    CompletableFuture<Set<String>> intact(List<String> topics) {
        return withCurrentImage(
                barrier.pass(),
                image -> topics.stream()
                        .flatMap(name -> image.topic(name).stream())
                        .filter(topic -> OffsetMarks.GIVEN_UP.of(topic).isEmpty()
                                && topic.partitions().stream()
                                        .allMatch(partition ->
                                                partition.recovery().isEmpty()))
                        .map(TopicInfo::name)
                        .collect(Collectors.toSet()));
    }

    CompletableFuture<Optional<SourceState>> state(Access access, SourceState.Question question) {
        // The position has to advance also in an idle cluster, or a return to older disks would not show in it.
        boolean asksForPosition = question.topics().isEmpty() && question.queue() == null;
        CompletableFuture<?> current = asksForPosition ? quorum.propose(MetadataCommand.NOTHING) : barrier.pass();
        return withCurrentImage(
                current,
                image -> Optional.of(new SourceState(
                        SourcePosition.of(image),
                        question.topics().stream()
                                .distinct()
                                .filter(name -> access.allowsTopic(Operation.DESCRIBE, name))
                                .flatMap(name -> image.topic(name).stream())
                                .collect(Collectors.toMap(TopicInfo::name, OffsetMarks.GIVEN_UP::of)),
                        progress(access, question),
                        StuckLetters.all(image).stream()
                                .flatMap(hold -> image
                                        .topic(hold.topicId())
                                        .map(topic -> new SourceState.Held(topic.name(), hold.partition()))
                                        .stream())
                                .filter(held -> access.allowsTopic(Operation.DESCRIBE, held.topic()))
                                .toList())));
    }

    private List<ShareProgress> progress(Access access, SourceState.Question question) {
        String group = question.queue();
        if (group == null || !access.allowsGroup(Operation.DESCRIBE, group)) {
            return List.of();
        }
        boolean isPaged = !question.partitions().isEmpty();
        Stream<ShareProgress> wanted = isPaged
                ? question.partitions().stream()
                        .distinct()
                        .flatMap(one -> quorum.groupRecords().progress(group, one.topic(), one.partition()).stream())
                : quorum.groupRecords().progress(group).stream();
        Iterator<ShareProgress> allowed = wanted.filter(one -> access.allowsTopic(Operation.DESCRIBE, one.topic()))
                .iterator();
        List<ShareProgress> page = new ArrayList<>();
        for (long runs = 0;
                (!isPaged || runs < PAGE_RUNS) && allowed.hasNext();
                runs += page.getLast().runs().size()) {
            if (runs > MAX_RUNS) {
                throw AdminException.refused(
                        "the progress of share group " + group + " is too large; upgrade the standby");
            }
            page.add(allowed.next());
        }
        return page;
    }

    private <A> CompletableFuture<A> withCurrentImage(CompletableFuture<?> current, Function<MetadataImage, A> answer) {
        return current.handleAsync(
                (_, failure) -> {
                    if (failure != null) {
                        throw AdminException.unavailable("the metadata quorum does not respond");
                    }
                    return answer.apply(broker.image());
                },
                Thread::startVirtualThread);
    }
}
