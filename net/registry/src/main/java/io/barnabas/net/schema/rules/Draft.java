package io.barnabas.net.schema.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records that a request is going to append, and the image as it will be with them. */
final class Draft {
    private final List<RegistryApi.Change> changes = new ArrayList<>();
    private final long nowMs;
    private final long history;
    private RegistryImage image;

    Draft(RegistryImage image, long nowMs, long history) {
        this.image = image;
        this.nowMs = nowMs;
        this.history = history;
    }

    RegistryImage image() {
        return image;
    }

    SchemaIndex schemas() {
        return image.schemas();
    }

    long history() {
        return history;
    }

    long nowMs() {
        return nowMs;
    }

    List<RegistryApi.Change> changes() {
        return List.copyOf(changes);
    }

    void put(String key, ObjectNode value) {
        add(key, value.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a version, or overwrites it. */
    void put(SubjectVersion key, int id, Schema schema, boolean deleted) {
        ObjectNode value = Json.object()
                .put("subject", key.subject().toString())
                .put("version", key.version())
                .put("id", id);
        schema.writeTo(value).put("deleted", deleted);
        if (schema.type().equals(SchemaType.AVRO.name())) {
            value.remove("schemaType");
        }
        put(RecordKeys.schema(key), value);
    }

    /** Writes tombstones for a key that has a value. */
    void remove(String key) {
        new TreeSet<>(image.spellings(key)).forEach(spelling -> add(spelling, null));
    }

    /** Runs a step, and takes its records back when it is refused. */
    <T> T attempt(Supplier<T> step) {
        RegistryImage before = image;
        int count = changes.size();
        try {
            return step.get();
        } catch (RegistryException e) {
            image = before;
            changes.subList(count, changes.size()).clear();
            throw e;
        }
    }

    private void add(String key, byte @Nullable [] value) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        try {
            image = image.apply(bytes, value, nowMs);
        } catch (IOException e) {
            throw RegistryError.INVALID_SCHEMA.because("The record could not be read back: " + e.getMessage());
        }
        changes.add(new RegistryApi.Change(ByteBuffer.wrap(bytes), value == null ? null : ByteBuffer.wrap(value)));
    }
}
