package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A roll of the metadata log on a file system that can keep the new segment and lose the rename of the old one. */
class SegmentRollTest {

    @TempDir
    Path storage;

    private Path current;

    @BeforeEach
    void writeFirstSegment() throws IOException {
        current = Files.createDirectories(RaftFiles.directory(storage).resolve("current"));
        Files.writeString(current.resolve("raft-meta"), "term=1\nvotedFor=\n");
        writeOpenSegment(0, 2);
    }

    private void writeOpenSegment(int first, int last) throws IOException {
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                current.resolve("log_inprogress_" + first).toFile(),
                false,
                1_024,
                1_024,
                ByteBuffer.allocateDirect(1_024))) {
            for (int index = first; index <= last; index++) {
                out.write(LogEntryProto.newBuilder().setTerm(1).setIndex(index).build());
            }
        }
    }

    private void check() throws IOException {
        new RaftFiles(storage).check(SizeInBytes.valueOf("1MB"), false);
    }

    @Test
    void openSegmentsWithSuccessorsAreClosed() throws IOException {
        writeOpenSegment(3, 3);
        writeOpenSegment(4, 5);
        check();
        assertThat(current.toFile().list()).containsOnly("raft-meta", "log_0-2", "log_3-3", "log_inprogress_4");
    }

    @Test
    void theNewestSegmentsThatFitTheCacheAreCounted() throws IOException {
        for (int index = 3; index < 8; index++) {
            writeOpenSegment(index, index);
        }
        long bytes = Files.size(current.resolve("log_inprogress_7"));
        RaftFiles files = new RaftFiles(storage);
        assertThat(files.newestSegmentsWithin(3 * bytes)).hasValue(3);
        assertThat(files.newestSegmentsWithin(1)).hasValue(2);
        assertThat(files.newestSegmentsWithin(100 * bytes)).isEmpty();
    }

    @Test
    void snapshotsThatWereBeingReceivedOrWrittenAreDeleted() throws IOException {
        Path received = Files.createDirectories(current.resolveSibling("tmp/snapshot-1/snapshot.1_2"));
        Files.createFile(received.resolve("image"));
        Path written = Files.createDirectories(current.resolveSibling("sm/snapshot.tmp"));
        check();
        assertThat(received.getParent()).doesNotExist();
        assertThat(written).doesNotExist();
    }

    @Test
    void aSuccessorWithoutBytesIsDeleted() throws IOException {
        Files.createFile(current.resolve("log_inprogress_3"));
        check();
        assertThat(current.toFile().list()).containsOnly("raft-meta", "log_inprogress_0");
    }

    @Test
    void aGapBeforeTheSuccessorIsDamage() throws IOException {
        writeOpenSegment(4, 5);
        assertThatThrownBy(this::check).isInstanceOf(DamagedMetadataException.class);
        assertThat(current.resolve("log_inprogress_0")).exists();
    }

    @Test
    void aRenameIsSyncedOnceEvenIfTheTimestampIsUnchanged() throws IOException {
        SegmentNames names = new SegmentNames(current);
        FileTime time = FileTime.fromMillis(1_000);
        Files.setLastModifiedTime(current, time);
        assertThat(names.sync()).isTrue();
        Files.move(current.resolve("log_inprogress_0"), current.resolve("log_0-2"));
        Files.setLastModifiedTime(current, time);
        assertThat(names.sync()).isTrue();
        assertThat(names.sync()).isFalse();
    }
}
