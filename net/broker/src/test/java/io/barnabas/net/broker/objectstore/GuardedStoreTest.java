package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.Usage.Call;
import io.barnabas.net.broker.objectstore.Usage.Count;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedStoreTest {
    @TempDir
    Path root;

    /** Holds calls as a mount does whose server is away: interrupts do not end the wait. */
    private final CompletableFuture<Void> mounted = new CompletableFuture<>();

    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    @AfterEach
    void release() throws InterruptedException {
        mounted.complete(null);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private GuardedStore hanging(ObjectStore store, Duration deadline) {
        ObjectStore waiting = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (_, method, arguments) -> {
                    threads.add(Thread.currentThread());
                    mounted.join();
                    Thread.interrupted();
                    return method.invoke(store, arguments);
                });
        return new GuardedStore(waiting, deadline);
    }

    @Test
    @Tag("cluster")
    void aListingOutlastsItsDeadlineOnlyWhileEntriesArrive() throws IOException {
        for (int i = 0; i < 25; i++) {
            Files.createFile(root.resolve("object-" + i));
        }
        GuardedStore store = new GuardedStore(new DirectoryStore(root), Duration.ofSeconds(2));
        Runnable slowly = () -> new CompletableFuture<>()
                .completeOnTimeout(true, 100, TimeUnit.MILLISECONDS)
                .join();

        assertThat(store.listAfter("", "", _ -> true, slowly)).hasSize(25);
        assertThatThrownBy(() -> store.listAfter("", "", _ -> true, mounted::join))
                .hasMessageContaining("did not respond");
    }

    @Test
    void callsAreCounted() throws IOException {
        GuardedStore store = new GuardedStore(new DirectoryStore(root));

        store.put("a", ObjectStore.Content.of(new byte[10]));
        store.get("a");
        store.read("a", 1, 4, OutputStream.nullOutputStream());
        store.replace("a", Optional.empty(), new byte[3]);
        assertThatThrownBy(() -> store.read("b", 0, 1, OutputStream.nullOutputStream()))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> store.read("a", 9, 2, OutputStream.nullOutputStream()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cut off");
        store.delete(
                IntStream.range(0, 250).mapToObj(i -> i < 249 ? "n" + i : "a").toList());

        assertThat(store.usage().calls())
                .isEqualTo(Map.of(
                        Call.PUT, new Count(1, 0, 10),
                        Call.GET, new Count(1, 0, 10),
                        Call.READ, new Count(3, 1, 4),
                        Call.REPLACE, new Count(1, 0, 0),
                        Call.DELETE, new Count(250, 0, 0)));
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void hangingCallsEndAtTheirDeadlineAndAreBounded() {
        GuardedStore store = hanging(new DirectoryStore(root), Duration.ofMillis(5));

        for (int i = 0; i < GuardedStore.MAX_STUCK; i++) {
            assertThatThrownBy(() -> store.get("a")).hasMessageContaining("did not respond within");
        }
        assertThatThrownBy(() -> store.get("a")).hasMessageContaining("32 earlier calls are still pending");
        assertThat(Thread.currentThread().isInterrupted()).isFalse();

        mounted.complete(null);
        await().ignoreExceptions().until(() -> store.get("a").isEmpty());
    }

    @Test
    void aCallThatWasGivenUpLeavesTheCallersStreamAlone() throws Exception {
        Files.writeString(root.resolve("a"), "late");
        ByteArrayOutputStream into = new ByteArrayOutputStream();
        GuardedStore store = hanging(new DirectoryStore(root), Duration.ofMillis(5));
        assertThatThrownBy(() -> store.read("a", 0, 4, into)).hasMessageContaining("did not respond within");
        await().until(() -> !threads.isEmpty());

        release();

        assertThat(into.size()).isZero();
    }

    @Test
    void anInterruptedCallerStopsWaiting() {
        GuardedStore store = hanging(new DirectoryStore(root), Duration.ofMinutes(5));

        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> store.get("a")).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
