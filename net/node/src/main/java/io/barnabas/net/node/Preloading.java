package io.barnabas.net.node;

import io.barnabas.metadata.MetadataPreloading;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Initialises slow classes on a second processor, while the main thread reads the settings. None of them may have a static
 * initialiser that leads back to itself through another class, or the two threads could wait for each other.
 */
public final class Preloading {

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private Preloading() {}

    /** Starts the thread, unless an earlier call has. */
    public static void begin(BooleanSupplier isJvmExiting) {
        if (BEGUN.getAndSet(true)) {
            return;
        }
        Thread.ofPlatform().daemon().name("preloading").start(() -> {
            try {
                MetadataPreloading.run();
                ApiKeys.values();
            } catch (RuntimeException | LinkageError e) {
                // A refused start ends the JVM, which deletes the native library that RocksDB is just unpacking.
                if (!isJvmExiting.getAsBoolean()) {
                    throw e;
                }
            }
        });
    }
}
