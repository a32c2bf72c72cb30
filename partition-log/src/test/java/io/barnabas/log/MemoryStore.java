package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** An object store in memory, whose calls a test can count, fail, hold up, or let take effect without an answer. */
public final class MemoryStore implements ObjectStore {
    /** Runs before or after a call, and may wait or throw. */
    public interface Hook {
        void on(String call, String key) throws IOException;
    }

    private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private volatile Map<String, byte[]> served = objects;
    private volatile BiFunction<String, byte[], Optional<byte[]>> storing = (key, bytes) -> Optional.of(bytes);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile Hook before = (call, key) -> {};
    private volatile Hook after = (call, key) -> {};
    private volatile Ancestry ancestry = Ancestry.OWN;

    public MemoryStore() {
        objects.put(MARKER, new byte[1]);
    }

    @Override
    public Ancestry ancestry() {
        return ancestry;
    }

    @Override
    public void reportUploadsAhead() {
        calls.add("report");
    }

    void ancestry(Ancestry next) {
        ancestry = next;
    }

    public Map<String, byte[]> objects() {
        return objects;
    }

    /** Answers all calls from other objects, as an empty mount point does; {@link #objects} brings the right ones back. */
    void serve(Map<String, byte[]> other) {
        served = other;
    }

    /** Decides what is stored of a write that is acknowledged. */
    public void storing(BiFunction<String, byte[], Optional<byte[]>> what) {
        storing = what;
    }

    List<String> segments() {
        return objects.keySet().stream().filter(key -> key.endsWith(".segment")).toList();
    }

    public List<String> pages() {
        return objects.keySet().stream().filter(key -> key.endsWith(".page")).toList();
    }

    public long count(String call) {
        return calls.stream().filter(call::equals).count();
    }

    public void before(Hook hook) {
        before = hook;
    }

    void after(Hook hook) {
        after = hook;
    }

    /** Fails the calls of these kinds, and no others. */
    public void fail(String... kinds) {
        before((call, key) -> {
            if (List.of(kinds).contains(call)) {
                throw new IOException("the bucket is away");
            }
        });
    }

    private void begin(String call, String key) throws IOException {
        calls.add(call);
        before.on(call, key);
    }

    private static String versionOf(byte[] bytes) {
        return UUID.nameUUIDFromBytes(bytes).toString();
    }

    @Override
    public void put(String key, Content content) throws IOException {
        begin("put", key);
        try (InputStream in = content.open()) {
            Map<String, byte[]> into = served;
            storing.apply(key, in.readAllBytes())
                    .ifPresent(bytes -> assertThat(into.put(key, bytes))
                            .as("objects never change")
                            .isNull());
        }
        after.on("put", key);
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        begin("get", key);
        return Optional.ofNullable(served.get(key))
                .map(bytes -> new Versioned(ByteBuffer.wrap(bytes), versionOf(bytes)));
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        begin("replace", key);
        Map<String, byte[]> into = served;
        synchronized (this) {
            if (!Optional.ofNullable(into.get(key)).map(MemoryStore::versionOf).equals(version)) {
                return Optional.empty();
            }
            storing.apply(key, bytes).ifPresent(kept -> into.put(key, kept));
        }
        after.on("replace", key);
        return Optional.of(versionOf(bytes));
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        begin("read", key);
        byte[] bytes = Optional.ofNullable(served.get(key)).orElseThrow(() -> new NoSuchFileException(key));
        if (position + length > bytes.length) {
            throw new IOException(key + " ends early");
        }
        into.write(bytes, (int) position, (int) length);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        begin("list", directory);
        return served.entrySet().stream()
                .filter(object ->
                        object.getKey().startsWith(directory) && object.getKey().compareTo(directory + name) > 0)
                .map(object -> new Listed(object.getKey().substring(directory.length()), object.getValue().length))
                .filter(filter)
                .toList();
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        begin("delete", "");
        keys.forEach(served::remove);
    }
}
