package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the bytes that are copied while a replica is stopped. The test plays the replica. */
@Tag("cluster")
class ReplicaMovesTest implements ReplicaMoves.Replicas {

    private static final long LARGE = ReplicaMoves.MAX_PAUSE_BYTES + 1;

    @TempDir
    Path home;

    private final UUID id = UUID.randomUUID();
    private final List<Long> pauses = new ArrayList<>();
    private LogDirectories directories;
    private ReplicaMoves moves;
    private LogDirectory source;
    private IntToLongFunction writtenInPass = _ -> 100;
    private Runnable atStop = () -> {};
    private boolean canRoll = true;
    private int rolls;
    private long copiedAtStop;
    private int lastThrottledPass;
    private double rate = Double.MAX_VALUE;

    @BeforeEach
    void open() throws IOException {
        directories = LogDirectories.open(
                Stream.of("a", "b")
                        .map(name -> new LogDirectoryConfig(name, home.resolve(name), Optional.empty()))
                        .toList(),
                home.resolve("replica-places"),
                IndexConfig.DEFAULT,
                SegmentFiles.direct(),
                (_, _, _) -> {});
        LogDirectoriesTest.create(directories, id);
        source = directories.of(id).orElseThrow();
        moves = new ReplicaMoves(
                directories,
                SegmentFiles.direct(),
                () -> {
                    lastThrottledPass = rolls;
                    return rate;
                },
                this);
        Files.createDirectories(segment(0).getParent());
        resize(segment(0), LARGE);
    }

    @AfterEach
    void close() throws IOException {
        moves.close();
        directories.close();
    }

    @Test
    void thePauseHasNeitherTheNewestSegmentNorOtherLargeFilesNorTheThrottle() throws Exception {
        resize(Path.of(segment(0) + ".cleaned"), LARGE);
        resize(segment(0).resolveSibling("producers"), 2 << 20);
        Files.setLastModifiedTime(segment(0), FileTime.fromMillis(5_000));
        atStop = () -> rate = 0.1;
        move();

        assertThat(pauses).hasSize(1).allMatch(bytes -> bytes < 1_000);
        assertThat(segment(0)).hasSize(LARGE);
        assertThat(segment(1)).hasSize(100);
        assertThat(Files.getLastModifiedTime(segment(0)).toMillis()).isEqualTo(5_000);
    }

    @Test
    void theThrottleHoldsOnlyWhileTheCopyGainsOnTheProducers() throws Exception {
        writtenInPass = pass -> pass <= 2 ? LARGE / 3 : 100;
        move();

        assertThat(rolls).isEqualTo(3);
        assertThat(lastThrottledPass).isEqualTo(2);
        assertThat(pauses).hasSize(1).allMatch(bytes -> bytes < 1_000);
    }

    @Test
    void aSegmentThatIsReplacedJustBeforeTheStopIsCopiedWhileTheReplicaRunsAgain() throws Exception {
        atStop = () -> {
            resize(segment(0), LARGE + 1);
            atStop = () -> {};
        };
        move();

        assertThat(pauses).hasSize(2).allMatch(bytes -> bytes < 1_000);
        assertThat(segment(0)).hasSize(LARGE + 1);
    }

    @Test
    void aMoveThatNeverCatchesUpFailsWithoutAPause() {
        // Shrinking the closed segment only spares the test the copying.
        writtenInPass = pass -> {
            resize(segment(pass - 1), 1);
            return LARGE;
        };

        assertThatThrownBy(this::move).hasMessageContaining("written faster than it can be copied");
        assertThat(pauses).isEmpty();
        assertThat(directories.of(id)).contains(source);
    }

    @Test
    void withoutARollThePauseHasOnlyTheEndsOfGrowingFiles() throws Exception {
        canRoll = false;
        resize(aborted(), 2 << 20);
        atStop = () -> {
            resize(segment(0), LARGE + 100);
            resize(aborted(), (2 << 20) + 32);
        };

        move();

        assertThat(pauses).hasSize(1).allMatch(bytes -> bytes < 1_000);
        assertThat(segment(0)).hasSize(LARGE + 100);
        assertThat(aborted()).hasSize((2 << 20) + 32);
    }

    @Test
    void aLargeFileThatAppearsJustBeforeTheStopIsCopiedWhileTheReplicaRunsAgain() throws Exception {
        atStop = () -> {
            resize(segment(0).resolveSibling("producers"), LARGE);
            atStop = () -> {};
        };

        move();

        assertThat(pauses).hasSize(2).allMatch(bytes -> bytes < 1_000);
    }

    private void move() throws Exception {
        LogDirectory target = directories
                .at(home.resolve(source.id().equals("a") ? "b" : "a"))
                .orElseThrow();
        moves.move(id, target).get(2, TimeUnit.MINUTES);
        assertThat(directories.of(id)).contains(target);
    }

    private Path aborted() {
        return segment(0).resolveSibling("aborted-transactions");
    }

    private Path segment(int base) {
        return directories.of(id).orElseThrow().replica(id).resolve(String.format(Locale.ROOT, "log/%020d.log", base));
    }

    private static void resize(Path path, long size) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void writeBuffered(UUID partitionId) {}

    @Override
    public List<FilePrefix> roll(UUID partitionId) {
        if (canRoll) {
            rolls++;
            resize(segment(rolls), writtenInPass.applyAsLong(rolls));
        }
        return Stream.of(segment(rolls), aborted())
                .map(file -> new FilePrefix(file, canRoll ? 0 : file.toFile().length(), () -> true))
                .toList();
    }

    @Override
    public CompletableFuture<Void> stop(UUID partitionId) {
        atStop.run();
        copiedAtStop = moves.status().getFirst().copiedBytes();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> start(UUID partitionId) {
        pauses.add(moves.status().getFirst().copiedBytes() - copiedAtStop);
        return CompletableFuture.completedFuture(null);
    }
}
