package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.store.ObjectStore.Content;
import io.barnabas.log.store.ObjectStore.Listed;
import io.barnabas.log.store.ObjectStore.Versioned;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Utils;

/** A cluster's directory of text objects in memory, which can lose requests and the responses to conditional writes. */
final class LossyStore implements ObjectStore {
    final Map<String, String> texts = new HashMap<>(Map.of(MARKER, "{}"));
    BooleanSupplier losesRequest = () -> false;
    BooleanSupplier losesResponse = () -> false;

    private static void failIf(BooleanSupplier isLost) throws IOException {
        if (isLost.getAsBoolean()) {
            throw new IOException("no response");
        }
    }

    @Override
    public void put(String key, Content content) throws IOException {
        failIf(losesRequest);
        texts.put(key, Utils.utf8(content.open().readAllBytes()));
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        failIf(losesRequest);
        return Optional.ofNullable(texts.get(key)).map(text -> new Versioned(ByteBuffer.wrap(Utils.utf8(text)), text));
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        if (!get(key).map(Versioned::version).equals(version)) {
            return Optional.empty();
        }
        texts.put(key, Utils.utf8(bytes));
        failIf(losesResponse);
        return Optional.of(texts.get(key));
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        into.write(Utils.toArray(get(key).orElseThrow().bytes()), (int) position, (int) length);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        failIf(losesRequest);
        return texts.keySet().stream()
                .filter(key -> key.startsWith(directory))
                .map(key -> key.substring(directory.length()).replaceFirst("/.*", "/"))
                .distinct()
                .map(name -> new Listed(
                        name, texts.getOrDefault(directory + name, "").length()))
                .toList();
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        failIf(losesRequest);
        keys.forEach(texts::remove);
    }
}
