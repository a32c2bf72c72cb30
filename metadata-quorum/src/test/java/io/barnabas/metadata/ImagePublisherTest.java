package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ImagePublisherTest {

    @Test
    void aSubscriberThatIsFarBehindMissesImagesButNotTheNewest() {
        long last = 3L * ImagePublisher.MAX_QUEUED;
        CompletableFuture<Void> released = new CompletableFuture<>();
        List<Long> seen = new CopyOnWriteArrayList<>();
        try (ImagePublisher publisher = new ImagePublisher()) {
            publisher.subscribe(image -> {
                released.join();
                seen.add(image.index());
            });
            for (long index = 1; index <= last; index++) {
                Outcome outcome = MetadataRules.apply(MetadataImage.EMPTY, MetadataCommand.NOTHING, index);
                publisher.publish(((Outcome.Changed) outcome).image(), index);
            }
            released.complete(null);

            await().until(() -> seen.contains(last));
        }

        assertThat(seen).isSorted().hasSize(1 + ImagePublisher.MAX_QUEUED);
    }
}
