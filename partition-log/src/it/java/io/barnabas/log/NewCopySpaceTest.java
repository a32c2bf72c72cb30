package io.barnabas.log;

import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.VolumeSize;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The new copy of a replica, on a volume that has no room for both it and the old files. */
@Tag("cluster")
class NewCopySpaceTest {

    /** The reserve is 8 MB, and the volume is low below 16 MB. */
    private static final long TOTAL = 64 << 20;

    private static final int RECORDS = 64;
    private static final String VALUE = "v".repeat(512 << 10);

    private static final ReplicaId LEADER = new ReplicaId(1, 1);

    @TempDir
    Path directory;

    /** A volume on which only segments and the reserve file take space. */
    private static final class SmallVolume extends ForwardingFiles {

        SmallVolume() {
            super(SegmentFiles.direct());
        }

        @Override
        public VolumeSize volume(Path path) {
            Path root = path.endsWith("partitions") ? path.getParent() : path;
            return new VolumeSize(root, TOTAL, Math.max(0, TOTAL - bytesOf(root.toFile())));
        }

        private static long bytesOf(File file) {
            File[] entries = file.listFiles();
            if (entries != null) {
                return Arrays.stream(entries).mapToLong(SmallVolume::bytesOf).sum();
            }
            return file.getName().matches("\\d{20}\\.log|\\.reserve") ? file.length() : 0;
        }
    }

    @Test
    void theCopyPausesBeforeOtherPartitionsAreRefusedAndContinuesWithoutTheOldFiles() throws IOException {
        try (LocalHosts hosts = new LocalHosts(directory, 2, FlushMode.ASYNC, _ -> new SmallVolume())) {
            UUID pair = hosts.create("pair", LogConfig.DEFAULT);
            UUID other = hosts.create("other", LogConfig.DEFAULT);
            hosts.goAlone(other, new ReplicaId(2, 1), Set.of());
            for (int i = 0; i < RECORDS; i++) {
                assertThat(append(hosts, pair, VALUE)).isInstanceOf(AppendOutcome.Appended.class);
            }
            hosts.goAlone(pair, LEADER, Set.of());
            hosts.leader(pair).trimTo(RECORDS).join();

            // The leader gets the records one by one, so that the copy is not faster than the volume is measured.
            hosts.goAlone(pair, LEADER, Set.of(new ReplicaId(2, 2)));
            PartitionReplica copy = hosts.host(2).replica(pair).orElseThrow();
            for (int i = RECORDS; i < 2 * RECORDS; i++) {
                assertThat(append(hosts, pair, VALUE)).isInstanceOf(AppendOutcome.Appended.class);
                long end = i + 1;
                until(() -> assertThat(copy.offsets().logEndOffset() == end
                                || copy.isCopyPaused()
                                || stage(hosts).isFull())
                        .isTrue());
            }

            until(() -> assertThat(stage(hosts)).isNotEqualTo(SpaceStage.AMPLE));
            assertThat(append(hosts, other, "v")).isInstanceOf(AppendOutcome.Appended.class);
            assertThat(stage(hosts)).isEqualTo(SpaceStage.LOW);
            assertThat(copy.isCopyPaused()).isTrue();
            SetAsideLog old = hosts.host(2).setAside().list().getFirst();
            assertThat(old.sizeInBytes()).isGreaterThan((long) RECORDS * VALUE.length());

            hosts.host(2).setAside().delete(old.id());

            until(() -> assertThat(copy.offsets().highWatermark()).isEqualTo(2L * RECORDS));
            assertThat(copy.isCopyPaused()).isFalse();
        }
    }

    private static SpaceStage stage(LocalHosts hosts) {
        return hosts.host(2).directories().getFirst().stage();
    }

    private static AppendOutcome append(LocalHosts hosts, UUID partition, String value) {
        return hosts.leader(partition).append(Batches.of(value), Acks.MAJORITY).join();
    }
}
