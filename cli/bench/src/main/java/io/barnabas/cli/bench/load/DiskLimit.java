package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/** Measures how fast a disk makes bytes durable: alone, and as the files of three replicas on one disk. */
final class DiskLimit {

    private static final int RECORD = 1_000;
    private static final int MEGABYTE = 1_000_000;
    private static final int REPLICAS = 3;
    private static final double NANOS = 1e9;

    private final Path directory;
    private final Duration time;

    /** @param time how long to write for each figure */
    DiskLimit(Path directory, Duration time) {
        this.directory = directory;
        this.time = time;
    }

    List<Figure> run() {
        List<Figure> figures = new ArrayList<>();
        Latencies syncs = new Latencies();
        write(RECORD, syncs);
        figures.add(Figure.low("disk: sync of 1,000 B p50", "ms", syncs.millis(50)));
        figures.add(Figure.low("disk: sync of 1,000 B p99", "ms", syncs.millis(99)));
        figures.add(Figure.high("disk: three replicas, each synced after 1 MB", "MB/s", throughput()));
        return figures;
    }

    /** Returns the MB/s of each of three files that are written side by side, and synced after each megabyte. */
    double throughput() {
        Callable<Long> replica = () -> write(MEGABYTE, new Latencies());
        long begun = System.nanoTime();
        long written = Parallel.run(Collections.nCopies(REPLICAS, replica)).stream()
                .mapToLong(Long::longValue)
                .sum();
        double seconds = (System.nanoTime() - begun) / NANOS;
        return (double) written / REPLICAS / seconds / MEGABYTE;
    }

    /** Appends and syncs again and again; returns the bytes written. */
    private long write(int size, Latencies syncs) {
        try {
            Path file = Files.createTempFile(directory, "bench-limit-", ".tmp");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.allocateDirect(size);
                long begun = System.nanoTime();
                for (long now = begun; now - begun < time.toNanos(); ) {
                    channel.write(bytes.clear());
                    channel.force(false);
                    long after = System.nanoTime();
                    syncs.record(after - now);
                    now = after;
                }
                return channel.size();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write below " + directory + ": " + Failures.line(e), e);
        }
    }
}
