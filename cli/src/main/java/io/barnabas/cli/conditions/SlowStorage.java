package io.barnabas.cli.conditions;

import io.barnabas.cli.conditions.rules.Conditions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Slows the fsyncs and the bucket of processes down, and counts their fsyncs, with a preloaded library. Needs Linux and a C
 * compiler.
 */
public final class SlowStorage {

    /** Leaves processes as they are. */
    public static final SlowStorage NONE = new SlowStorage(Map.of(), false);

    private static final String SOURCE = "slow-storage.c";
    private static final String PRELOAD = "LD_PRELOAD";
    private static final String CONTROL = "SLOW_CONTROL";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The control file has the two delays and then the count, as {@code struct control} of the library does. */
    private static final int COUNT_POSITION = 2 * Long.BYTES;

    private final Map<String, String> variables;
    private final boolean hasBucket;

    private SlowStorage(Map<String, String> variables, boolean hasBucket) {
        this.variables = variables;
        this.hasBucket = hasBucket;
    }

    /**
     * Builds the library in a directory, if the conditions need it, and imposes them.
     *
     * @param bucket the directory that serves as the bucket
     * @throws HostCommandException when the host cannot give the conditions
     */
    public static SlowStorage build(Conditions conditions, Path directory, Optional<Path> bucket) {
        Optional<Path> slowBucket = bucket.filter(_ -> conditions.bucketMs() > 0);
        SlowStorage storage = conditions.fsyncMs() > 0 || slowBucket.isPresent() ? build(directory, slowBucket) : NONE;
        storage.impose(conditions);
        return storage;
    }

    /** Builds the library in a directory, without delays yet. */
    public static SlowStorage build(Path directory, Optional<Path> bucket) {
        Path library = directory.resolve("slow-storage.so").toAbsolutePath();
        Path control = library.resolveSibling("slow-storage.control");
        Map<String, String> variables = new TreeMap<>(Map.of(PRELOAD, library.toString(), CONTROL, control.toString()));
        bucket.ifPresent(
                present -> variables.put("SLOW_BUCKET", present.toAbsolutePath().normalize() + "/"));
        try {
            compile(library, bucket.isPresent());
            write(control, new byte[COUNT_POSITION + Long.BYTES]);
            // The loader only warns of a library that it cannot load, for example from a file system with noexec.
            String warning = HostCommand.run(HostCommand.with(variables, Path.of("true")), TIMEOUT);
            if (!warning.isEmpty()) {
                throw new HostCommandException(warning);
            }
        } catch (IOException | HostCommandException e) {
            throw new HostCommandException(
                    "slow fsyncs and a slow bucket need Linux and a C compiler (cc): " + e.getMessage(), e);
        }
        return new SlowStorage(variables, bucket.isPresent());
    }

    /**
     * Sets the delays, also for the processes that run.
     *
     * @throws HostCommandException when this instance was built without what they need
     */
    public void impose(Conditions conditions) {
        if (conditions.bucketMs() > 0 && !hasBucket) {
            throw new HostCommandException("only a bucket in a directory (storage.url=file://...) can be slowed down");
        }
        if (control().isEmpty() && !conditions.slowsStorage()) {
            return;
        }
        Path control = control().orElseThrow(() -> new HostCommandException("the library was not built"));
        try {
            write(
                    control,
                    ByteBuffer.allocate(COUNT_POSITION)
                            .order(ByteOrder.nativeOrder())
                            .putLong(conditions.fsyncMs())
                            .putLong(conditions.bucketMs())
                            .array());
        } catch (IOException e) {
            throw new HostCommandException("cannot write " + control + ": " + e.getMessage(), e);
        }
    }

    /** Returns the number of fsyncs that all processes have begun; 0 without the library. */
    public long fsyncs() {
        Optional<Path> control = control();
        try {
            return control.isEmpty()
                    ? 0
                    : ByteBuffer.wrap(Files.readAllBytes(control.get()))
                            .order(ByteOrder.nativeOrder())
                            .getLong(COUNT_POSITION);
        } catch (IOException e) {
            throw new HostCommandException("cannot read the count of fsyncs: " + e.getMessage(), e);
        }
    }

    private Optional<Path> control() {
        return Optional.ofNullable(variables.get(CONTROL)).map(Path::of);
    }

    /** Does not truncate the file, which would crash the processes that have mapped it. */
    private static void write(Path control, byte[] bytes) throws IOException {
        Files.write(control, bytes, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static void compile(Path library, boolean hasBucket) throws IOException {
        Path source = library.resolveSibling(SOURCE);
        Files.createDirectories(source.getParent());
        try (InputStream text = Objects.requireNonNull(SlowStorage.class.getResourceAsStream(SOURCE))) {
            Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
        }
        HostCommand.run(
                List.of(
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-DHAS_BUCKET=" + (hasBucket ? 1 : 0),
                        "-o",
                        library.toString(),
                        source.toString()),
                TIMEOUT);
    }

    /** Returns a process's environment variables with those that slow it down. Other preloaded libraries stay. */
    public Map<String, String> addTo(Map<String, String> environment) {
        Map<String, String> all = new TreeMap<>(environment);
        variables.forEach((name, value) -> all.merge(name, value, (other, ours) -> ours + ":" + other));
        return all;
    }
}
