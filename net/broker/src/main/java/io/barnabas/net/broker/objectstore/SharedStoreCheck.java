package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.StoreToken;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Tests that all running nodes see the same store at a URL: one node writes a {@link StoreToken}, and the others read it. A
 * directory that is not mounted passes the {@link StorageProbe} on each machine, but not this test.
 */
public final class SharedStoreCheck {

    /** The time for a node's read. */
    public static final Duration DEADLINE = Duration.ofSeconds(8);

    /** The other running nodes. */
    @FunctionalInterface
    public interface Nodes {

        /** Has each node {@link #find} a token, and returns the answers by node id. */
        SortedMap<Integer, CompletableFuture<Boolean>> ask(StoreToken token);
    }

    private SharedStoreCheck() {}

    /**
     * Probes a store, and has the other nodes look at it. After a failure, the directories that the probe has created are gone.
     *
     * @throws IOException with the nodes that do not see the store, and their causes
     */
    static void check(StorageUrl url, Nodes others) throws IOException {
        GuardedStore store = url.open(DEADLINE);
        List<Path> absent = url.isDirectory() ? store.run(DEADLINE, _ -> absent(url.directory())) : List.of();
        try {
            StorageProbe.check(url);
            requireSeen(store, new StoreToken(url.toString(), UUID.randomUUID()), others);
        } catch (IOException e) {
            try {
                store.run(DEADLINE, _ -> deleteEmpty(absent));
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private static void requireSeen(ObjectStore store, StoreToken token, Nodes others) throws IOException {
        store.put(keyOf(token), ObjectStore.Content.of(token.id().toString().getBytes(StandardCharsets.UTF_8)));
        List<String> objections = new ArrayList<>();
        for (Map.Entry<Integer, CompletableFuture<Boolean>> answer :
                others.ask(token).entrySet()) {
            try {
                if (!answer.getValue().join()) {
                    objections.add("node " + answer.getKey() + " does not find a test object that was just written");
                }
            } catch (CompletionException e) {
                objections.add(
                        e.getCause() instanceof AdminException refusal
                                ? refusal.reason()
                                : "node " + answer.getKey() + " does not respond: " + Causes.message(e));
            }
        }
        store.delete(List.of(keyOf(token)));
        if (!objections.isEmpty()) {
            throw new IOException("all running nodes must see the same store, such as a directory that is mounted on"
                    + " each, but " + String.join("; ", objections));
        }
    }

    /**
     * Returns whether this node finds a token. Waits for the store, and creates nothing.
     *
     * @throws AdminException when the store cannot be read
     */
    public static boolean find(StoreToken token, int nodeId) {
        try {
            return StorageUrl.parse(token.url())
                    .open(DEADLINE)
                    .get(keyOf(token))
                    .isPresent();
        } catch (IOException | IllegalArgumentException e) {
            throw AdminException.refused("node " + nodeId + " cannot read it: " + Causes.message(e));
        }
    }

    private static String keyOf(StoreToken token) {
        return "probe-" + token.id() + ".token";
    }

    /** Returns a directory and those above it, as far as they do not exist. */
    private static List<Path> absent(Path directory) {
        List<Path> absent = new ArrayList<>();
        for (Path next = directory;
                next != null && Files.notExists(next, LinkOption.NOFOLLOW_LINKS);
                next = next.getParent()) {
            absent.add(next);
        }
        return absent;
    }

    private static List<Path> deleteEmpty(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            Files.deleteIfExists(directory);
        }
        return directories;
    }
}
