package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.tier.OldManifests;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.PagedSegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real replica with more segments than one page of its manifest holds. */
@Tag("cluster")
class TieredPagesTest {
    private static final int RECORDS = PagedSegments.PAGE_SIZE + 100;

    @Test
    void pagesAreWrittenForAnOldManifestRepairedAndRemoved(@TempDir Path directory) throws IOException {
        LogConfig oneRecordEach = CONFIG.with(new LogConfig.Segments(250, Long.MAX_VALUE, 500));
        try (TieredPartition partition = new TieredPartition(directory, 1, oneRecordEach)) {
            MemoryStore store = partition.store;

            partition.write(RECORDS);
            partition.awaitTiered();
            // Releases before 0.4.0 listed all segments in the manifest itself.
            partition.hosts.stop(1);
            store.objects().put(TieredPartition.MANIFEST, OldManifests.withoutPages(partition.manifest()));
            store.delete(store.pages());
            partition.hosts.start(1);
            until(() -> assertThat(store.pages()).hasSize(2));
            partition.awaitIntactBucket();

            // The leader writes lost pages again from its memory.
            long reads = store.count("read");
            store.delete(store.pages());
            until(() -> assertThat(partition.manifest().holes()).isEmpty());
            assertThat(store.count("read")).isEqualTo(reads);

            // A listing does not show damage, so the next leader rebuilds the pages from the segments.
            List<String> damaged = store.pages();
            damaged.forEach(partition::damage);
            partition.changeLeader();
            assertThat(partition.readAll()).isEqualTo(partition.written);
            until(() -> assertThat(store.pages()).isNotEmpty().doesNotContainAnyElementsOf(damaged));
            partition.awaitIntactBucket();

            String ofLaterLeader = partition.stored().directory() + new PageName(0, 1_000, 1);
            store.objects().put(ofLaterLeader, new byte[1]);
            partition.leader().trimTo(RECORDS - 1).join();
            until(() -> {
                assertThat(store.segments()).hasSize(1);
                assertThat(store.pages()).containsExactly(ofLaterLeader);
            });
        }
    }
}
