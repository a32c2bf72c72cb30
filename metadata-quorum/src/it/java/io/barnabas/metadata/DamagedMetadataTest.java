package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.MetadataCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member of the quorum whose files were damaged while it was stopped. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class DamagedMetadataTest {

    @TempDir
    static Path directory;

    private static LocalQuorum quorum;

    @BeforeAll
    static void fill() throws Exception {
        quorum = new LocalQuorum(directory, 1, 250);
        quorum.leader();
        // A snapshot, and behind it a closed segment; a graceful stop would take a snapshot and delete it.
        while (lastNumber("snapshot\\.\\d+_\\d+") < 0
                || lastNumber("log_\\d+-\\d+") <= lastNumber("snapshot\\.\\d+_\\d+")) {
            quorum.node(1)
                    .propose(new MetadataCommand.AllocateProducerIds(1, 1))
                    .get(60, TimeUnit.SECONDS);
        }
        // Damage to the last entry looks like a torn write, so the open segment needs a second one.
        quorum.node(1).propose(MetadataCommand.NOTHING).get(60, TimeUnit.SECONDS);
        quorum.kill(1);
        LocalQuorum.copy(quorum.storage(1), directory.resolve("undamaged"));
    }

    @BeforeEach
    void restore() throws IOException {
        LocalQuorum.copy(directory.resolve("undamaged"), quorum.storage(1));
    }

    @AfterEach
    void close() {
        quorum.close();
    }

    @Test
    void startsWhenNothingIsDamaged() throws Exception {
        quorum.start(1);
        assertThat(quorum.leader()).isOne();
    }

    @Test
    void namesAClosedSegmentWithAFlippedByte() throws Exception {
        Path segment = newest("log_\\d+-\\d+");
        flip(segment, Files.size(segment) / 2);
        assertRefused(segment);
    }

    @Test
    void namesAClosedSegmentThatIsTooShort() throws Exception {
        Path segment = newest("log_\\d+-\\d+");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
        }
        assertRefused(segment);
    }

    @Test
    void namesTheOpenSegmentWithAFlippedByte() throws Exception {
        Path segment = newest("log_inprogress_\\d+");
        flip(segment, 20);
        assertRefused(segment);
    }

    @Test
    void namesTheFileOfItsVote() throws Exception {
        Path vote = newest("raft-meta");
        Files.writeString(vote, "te");
        assertRefused(vote);
        Files.delete(vote);
        assertRefused(vote);
    }

    @Test
    void namesTheFileOfItsVoters() throws Exception {
        Path voters = newest("raft-meta\\.conf");
        Files.write(voters, new byte[] {-1, -1, -1});
        assertRefused(voters);
    }

    @Test
    void namesASnapshotWithAFlippedByte() throws Exception {
        Path image = newest("snapshot\\.\\d+_\\d+").resolve("image");
        flip(image, Files.size(image) / 2);
        assertRefused(image);
    }

    private void assertRefused(Path damaged) {
        assertThatThrownBy(() -> quorum.start(1))
                .isInstanceOf(DamagedMetadataException.class)
                .hasMessageStartingWith(damaged + " is damaged: ")
                .hasMessageContaining("move " + quorum.storage(1) + " elsewhere and restart this node");
    }

    private Path newest(String name) throws IOException {
        return find(name).orElseThrow();
    }

    private static long lastNumber(String name) throws IOException {
        return find(name).map(DamagedMetadataTest::lastNumber).orElse(-1L);
    }

    private static long lastNumber(Path file) {
        String digits = file.getFileName().toString().replaceAll(".*?(\\d*)$", "$1");
        return digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    private static Optional<Path> find(String name) throws IOException {
        List<Path> found = new ArrayList<>();
        // Files come and go while the node runs.
        Files.walkFileTree(quorum.storage(1), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path entered, BasicFileAttributes attributes) {
                return visitFile(entered, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.getFileName().toString().matches(name)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found.stream().max(Comparator.comparingLong(DamagedMetadataTest::lastNumber));
    }

    private static void flip(Path file, long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            one.put(0, (byte) ~one.get(0)).rewind();
            channel.write(one, at);
        }
    }
}
