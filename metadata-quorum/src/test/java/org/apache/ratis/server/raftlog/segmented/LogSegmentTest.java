package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.HeapSize;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replaced {@link LogSegment} and {@link CacheInvalidationPolicy}, with files that Ratis' own writer has written. */
class LogSegmentTest {

    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf("1MB");
    private static final LogSegment.Op WRITE = LogSegment.Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE;
    private static final int MANY = 20_000;

    @TempDir
    Path directory;

    private RaftStorage storage;

    @BeforeEach
    void format() throws IOException {
        storage = StorageImplUtils.newRaftStorage(
                directory.toFile(),
                SizeInBytes.ZERO,
                RaftStorage.StartupOption.FORMAT,
                RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        storage.initialize();
    }

    @AfterEach
    void unlock() throws IOException {
        storage.close();
    }

    private static LogEntryProto entry(long term, long index, int bytes) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    private static List<LogEntryProto> smallest(long first, int count) {
        List<LogEntryProto> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(entry(1, first + i, 0));
        }
        return entries;
    }

    private LogSegment appended(List<LogEntryProto> entries) {
        LogSegment segment =
                LogSegment.newOpenSegment(storage, entries.getFirst().getIndex(), MAX_ENTRY, null);
        entries.forEach(entry -> segment.appendToOpenSegment(entry, WRITE, true));
        return segment;
    }

    private LogSegment loaded(List<LogEntryProto> entries, boolean isOpen) throws IOException {
        LogSegmentStartEnd range = LogSegmentStartEnd.valueOf(
                entries.getFirst().getIndex(), entries.getLast().getIndex(), isOpen);
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                range.getFile(storage), false, 1 << 20, 64 << 10, ByteBuffer.allocateDirect(1 << 20))) {
            for (LogEntryProto entry : entries) {
                out.write(entry);
            }
        }
        return LogSegment.loadSegment(storage, range.getFile(storage), range, MAX_ENTRY, true, null, null);
    }

    private static void assertHolds(LogSegment segment, List<LogEntryProto> entries) throws IOException {
        for (LogEntryProto entry : entries) {
            LogSegment.LogRecord record = segment.getLogRecord(entry.getIndex());
            assertThat(record.getTermIndex()).isEqualTo(TermIndex.valueOf(entry));
            assertThat(segment.loadCache(record)).isEqualTo(entry);
        }
        assertThat(segment.getLastTermIndex()).isEqualTo(TermIndex.valueOf(entries.getLast()));
        assertThat(segment.getLogRecord(entries.getLast().getIndex() + 1)).isNull();
    }

    private long heapOf(LogSegment segment) {
        return HeapSize.of(List.of(segment, storage)) - HeapSize.of(storage);
    }

    @Test
    void aCachedSegmentReportsItsHeapWhichIsAboutTheSizeOfItsFile() throws IOException {
        LogSegment segment = loaded(smallest(0, MANY), true);
        segment.close();

        assertThat(heapOf(segment)).isLessThan(segment.getTotalCacheSize() + 1_024);
        assertThat(segment.getTotalCacheSize()).isLessThan(segment.getTotalFileSize());
    }

    @Test
    void aClosedSegmentTakesNoHeapForItsEntriesWhoeverReadsIt() throws IOException {
        List<LogEntryProto> entries = smallest(0, MANY);
        LogSegment segment = loaded(entries, false);

        assertHolds(segment, entries);

        assertThat(heapOf(segment)).isLessThan(1_024);
    }

    @Test
    void entriesOfAnySizeAreReadAndTruncatedAlikeInTheCacheAndInTheFile() throws Exception {
        Seeds.run("log segments", 10, random -> {
            List<LogEntryProto> entries = new ArrayList<>();
            long first = random.nextLong(1L << 40);
            long term = 1;
            for (int i = 0; i < 200; i++) {
                term += random.nextInt(50) == 0 ? 1 : 0;
                entries.add(entry(term, first + i, random.nextInt(random.nextInt(20) == 0 ? 100_000 : 1_000)));
            }
            LogSegment cached = appended(entries);
            LogSegment stored = loaded(entries, false);
            assertHolds(cached, entries);
            assertThat(cached.getTotalFileSize()).isEqualTo(stored.getFile().length());

            List<LogEntryProto> kept = entries.subList(0, random.nextInt(1, entries.size()));
            // The file still has its former name and length, as it does until Ratis' worker gets to it.
            for (LogSegment segment : List.of(cached, stored)) {
                segment.truncate(first + kept.size());
                assertHolds(segment, kept);
                assertThat(segment.getTotalFileSize()).isEqualTo(appended(kept).getTotalFileSize());
                assertThat(segment.isOpen()).isFalse();
            }
        });
    }

    @Test
    void damageAfterTheStartIsAnError() throws IOException {
        LogSegment segment = loaded(smallest(0, 10), false);
        byte[] bytes = Files.readAllBytes(segment.getFile().toPath());
        bytes[bytes.length / 2] ^= 1;
        Files.write(segment.getFile().toPath(), bytes);

        assertThatThrownBy(() -> segment.loadCache(segment.getLogRecord(9))).isInstanceOf(RaftLogIOException.class);
    }

    @Test
    void followersThatAreBehindKeepNoSegmentInTheCache() {
        RaftGroupMemberId member = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("1"), RaftGroupId.randomId());
        SegmentedRaftLogMetrics metrics = new SegmentedRaftLogMetrics(member);
        SegmentedRaftLogCache cache = new SegmentedRaftLogCache(member, storage, new RaftProperties(), metrics);
        metrics.unregister();
        List<LogSegment> segments = new ArrayList<>();
        for (int first = 0; first < 50; first += 10) {
            segments.add(appended(smallest(first, 10)));
            segments.getLast().close();
            cache.addSegment(segments.getLast());
        }

        cache.evictCache(new long[] {5, 15, 25}, 29, 5);
        assertThat(segments).extracting(LogSegment::hasCache).containsExactly(false, false, false, true, true);
        cache.evictCache(new long[] {5, 15, 35}, 49, 5);
        assertThat(segments).extracting(LogSegment::hasCache).containsExactly(false, false, false, false, true);
    }
}
