package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.MetadataCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The remains, after a power cut, of the entries that were being written. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class TornMetadataTest {

    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf("4MB");

    @TempDir
    static Path directory;

    /** The group's directory as a killed process left it, and one to spoil. */
    private static Path whole;

    private static Path copy;
    private static String segment;
    /** Where the entries of the open segment end; the first is the end of the header. */
    private static List<Integer> ends;

    @BeforeAll
    static void fill() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 10_000)) {
            quorum.leader();
            for (int i = 0; i < 5; i++) {
                quorum.node(1)
                        .propose(new MetadataCommand.AllocateProducerIds(1, 1))
                        .get(60, TimeUnit.SECONDS);
            }
            quorum.kill(1);
            whole = quorum.storage(1)
                    .resolve(RatisMetadataQuorum.GROUP_ID.getUuid().toString());
        }
        copy = directory.resolve("copy").resolve(whole.getFileName());
        Files.createDirectories(copy.getParent());
        try (Stream<Path> files = Files.list(whole.resolve("current"))) {
            segment = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log_inprogress_"))
                    .findFirst()
                    .orElseThrow();
        }
        ends = new ArrayList<>(List.of(8));
        for (LogEntryProto entry : entries(whole)) {
            int length = entry.getSerializedSize();
            ends.add(ends.getLast() + CodedOutputStream.computeUInt32SizeNoTag(length) + length + Integer.BYTES);
        }
        assertThat(ends).hasSizeGreaterThan(6);
        // A process that ended may have left no zeros behind its entries.
        write(whole, ends.getLast(), new byte[4096]);
    }

    @Test
    void aTornWriteInTheLastEntriesIsDiscarded() throws Exception {
        byte[] bytes = Files.readAllBytes(whole.resolve("current").resolve(segment));
        for (int from = ends.get(ends.size() - 3); from <= ends.getLast(); from++) {
            // A checksum may end with zeros.
            int changed = IntStream.range(from, ends.getLast())
                    .filter(at -> bytes[at] != 0)
                    .findFirst()
                    .orElse(ends.getLast());
            renew();
            write(copy, from, new byte[ends.getLast() - from]);
            new RaftFiles(copy.getParent()).check(MAX_ENTRY, false);
            assertThat(entries(copy)).as("zeros from byte %s", from).hasSize(entriesBefore(changed));
            renew();
            try (FileChannel file = open(copy)) {
                file.truncate(from);
            }
            new RaftFiles(copy.getParent()).check(MAX_ENTRY, false);
            assertThat(entries(copy)).as("cut at byte %s", from).hasSize(entriesBefore(from));
        }
    }

    private static int entriesBefore(int position) {
        return (int) ends.stream().filter(end -> end <= position).count() - 1;
    }

    @Test
    void anyPartOfTheLastEntryMayBeMissing() throws Exception {
        int begin = ends.get(ends.size() - 2);
        for (int from = begin; from < ends.getLast(); from++) {
            for (int to = from + 1; to <= ends.getLast(); to++) {
                renew();
                if (!spoil(from, to)) {
                    continue;
                }
                new RaftFiles(copy.getParent()).check(MAX_ENTRY, false);
                assertThat(entries(copy))
                        .as("zeros from byte %s to %s", from, to)
                        .hasSize(ends.size() - 2);
            }
        }
    }

    @Test
    void nothingIsCutThatWholeEntriesFollow() throws Exception {
        for (int from = 0; from < ends.get(ends.size() - 2); from++) {
            renew();
            if (!spoil(from, from + 1)) {
                continue;
            }
            long size = Files.size(copy.resolve("current").resolve(segment));
            assertThatThrownBy(() -> new RaftFiles(copy.getParent()).check(MAX_ENTRY, false))
                    .as("zero at byte %s", from)
                    .isInstanceOf(DamagedMetadataException.class)
                    .hasMessageContaining(segment);
            assertThat(copy.resolve("current").resolve(segment)).hasSize(size);
        }
    }

    private void renew() throws IOException {
        FileUtils.deleteFully(copy);
        LocalQuorum.copy(whole, copy);
    }

    /** Whether that changes anything. */
    private boolean spoil(int from, int to) throws IOException {
        byte[] before = Files.readAllBytes(copy.resolve("current").resolve(segment));
        write(copy, from, new byte[to - from]);
        return !Arrays.equals(before, Files.readAllBytes(copy.resolve("current").resolve(segment)));
    }

    private static FileChannel open(Path group) throws IOException {
        return FileChannel.open(group.resolve("current").resolve(segment), StandardOpenOption.WRITE);
    }

    private static void write(Path group, int at, byte[] bytes) throws IOException {
        try (FileChannel file = open(group)) {
            file.write(ByteBuffer.wrap(bytes), at);
        }
    }

    /** As Ratis reads them. */
    private static List<LogEntryProto> entries(Path group) throws IOException {
        Path file = group.resolve("current").resolve(segment);
        List<LogEntryProto> entries = new ArrayList<>();
        if (Files.size(file) > 0) {
            LogSegment.readSegmentFile(
                    file.toFile(),
                    LogSegmentPath.matchLogSegment(file).getStartEnd(),
                    MAX_ENTRY,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries::add);
        }
        return entries;
    }
}
