package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HangGuardTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path A = Path.of("a");
    private static final Path B = Path.of("b");

    private final HangGuard guard = new HangGuard("test");
    private final List<Path> hung = new CopyOnWriteArrayList<>();
    private final List<Path> done = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void release() {
        release.complete(null);
    }

    private void step(Path disk) {
        if (disk.equals(A)) {
            hung.add(A);
            release.join();
        }
        done.add(disk);
    }

    @Test
    void aSubjectIsSkippedUntilItsStepHasEnded() {
        guard.forEach(List.of(A, B), hung::contains, this::step);
        hung.clear();
        guard.forEach(List.of(A, B), hung::contains, done::add);
        assertThat(done).containsExactly(B, B);

        release();
        await().atMost(TIMEOUT).until(() -> !guard.isRunning(A));
        assertThat(done).containsExactly(B, B, A);
    }

    @Test
    void aPoolGetsItsThreadBackAlsoWhenASecondDiskHangs() {
        hung.add(Path.of("earlier"));
        Executor pool = guard.around(ThreadPools.onDemand("test", 1), () -> List.copyOf(hung));
        pool.execute(() -> step(A));
        pool.execute(() -> step(B));
        await().atMost(TIMEOUT).until(() -> done.equals(List.of(B)));
    }
}
