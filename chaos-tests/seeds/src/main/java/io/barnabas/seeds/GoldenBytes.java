package io.barnabas.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/**
 * Bytes that a release has written, by name, in a file beside a test. This one must write the same and read them to the same
 * values. Lines never change; what is new gets one of its own, which the failure shows.
 */
public final class GoldenBytes {

    private GoldenBytes() {}

    /** Reads what was written. */
    @FunctionalInterface
    public interface Reader {
        Object read(byte[] bytes) throws Exception;
    }

    /** What stands under a name: a value, and how this release writes and reads it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Sample(String name, Object value, byte[] written, Reader reader) {}

    /** Fails with every sample that is not as it was. */
    public static void hold(Class<?> test, String file, List<Sample> samples) throws Exception {
        Properties golden = new Properties();
        try (InputStream in = test.getResourceAsStream(file)) {
            golden.load(in);
        }
        // AssertJ's soft assertions would spend seconds on generating classes.
        List<Executable> checks = new ArrayList<>();
        checks.add(() -> assertThat(samples.stream().map(Sample::name).collect(Collectors.toSet()))
                .as("what is compared with " + file)
                .containsAll(golden.stringPropertyNames()));
        for (Sample sample : samples) {
            String name = sample.name();
            String bytes = golden.getProperty(name, "");
            checks.add(() -> assertThat(name + "=" + HexFormat.of().formatHex(sample.written()))
                    .as("%s, written", name)
                    .isEqualTo(name + "=" + bytes));
            if (golden.containsKey(name)) {
                checks.add(() -> assertThat(read(sample.reader(), HexFormat.of().parseHex(bytes)))
                        .as("%s, read", name)
                        .isEqualTo(sample.value()));
            }
        }
        assertAll(checks);
    }

    private static Object read(Reader reader, byte[] bytes) {
        try {
            return reader.read(bytes);
        } catch (Exception e) {
            return e;
        }
    }
}
