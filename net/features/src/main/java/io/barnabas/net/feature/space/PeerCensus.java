package io.barnabas.net.feature.space;

import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.group.SpaceCensus;
import io.barnabas.metadata.group.SpaceCensus.Question;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.objectstore.Usage.Count;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Carries the {@link SpaceCensus} between the coordinators. */
record PeerCensus(PeerAccess broker, GroupCoordinator groups) implements SpaceCensus {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public CompletableFuture<List<Count>> ask(Question question) {
        MetadataImage image = broker.image();
        var request =
                new SpaceMessages.IdQuestion(question.prefix(), question.total() == Space.Total.TRANSACTIONAL_IDS);
        List<CompletableFuture<SpaceMessages.IdCount>> answers = image.coordinators().stream()
                .map(coordinator -> coordinator.nodeId())
                .distinct()
                .filter(id -> id != broker.nodeId())
                .flatMap(id -> image.node(id).stream())
                .map(node -> broker.peers().ask(node, AdminApis.SPACE_IDS, request, TIMEOUT))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(_ -> answers.stream()
                        .map(CompletableFuture::join)
                        .map(count -> new Count(count.shards(), count.used(), count.reserved()))
                        .toList());
    }

    CompletableFuture<SpaceMessages.IdCount> answer(SpaceMessages.IdQuestion question) {
        return groups.count(new Question(
                        question.prefix(),
                        question.ofTransactions() ? Space.Total.TRANSACTIONAL_IDS : Space.Total.GROUPS))
                .thenApply(count -> new SpaceMessages.IdCount(count.shards(), count.used(), count.reserved()));
    }
}
