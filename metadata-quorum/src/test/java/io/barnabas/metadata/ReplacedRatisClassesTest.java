package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the release of Ratis for which the classes in {@code src/main/java/org/apache/ratis} were written. */
class ReplacedRatisClassesTest {

    private static final String VERSION = "3.3.1";

    /** The SHA-256 of each original's class file in that release. */
    private static final Map<String, String> ORIGINALS = Map.of(
            "org/apache/ratis/server/impl/DivisionPropertiesImpl",
            "f1722c2cf55fbc6aefcd794e9154f78bd6055f2fefbd0b90acc922d9a57121af",
            "org/apache/ratis/server/raftlog/segmented/CacheInvalidationPolicy",
            "c674a21e1b0f0276a3314e00ed1e15e8404a9f4e7417b7332b81693a0a5b0922",
            "org/apache/ratis/server/raftlog/segmented/LogSegment",
            "155536c6b0ad745b2332541374cab7207ccc2ab72ed3ad7b8e00bb6f002f009f",
            "org/apache/ratis/util/AtomicFileOutputStream",
            "c89e04d9d5e989e6ebeda0ebb1769585dc9f6d8c954382752a7f2afd04a27077",
            "org/apache/ratis/util/AwaitForSignal",
            "e8d353dfb28dafd0d1151aaf0a0aff208e0c30eea8236f0051fe080526a1c062",
            "org/apache/ratis/util/JmxRegister",
            "cc58a3f31bb03b51cc7cacace37b112aa6febdf54c8e2b76cdf8906318c3db7f");

    private static final String ADVICE = """
            Barnabas replaces classes of Ratis %s, and this build has another Ratis. Compare each class in
            metadata-quorum/src/main/java/org/apache/ratis with the new original and its callers: delete it if Ratis has
            fixed the fault, and otherwise carry over what has changed. Check that Ratis still signals every change to its
            StateMachineUpdater. Then update the version and the checksums in this test.
            See docs/contribute/library-internals.md#replaced-classes""".formatted(VERSION);

    @ParameterizedTest
    @ValueSource(strings = {"ratis-common", "ratis-server"})
    void ratisHasThePinnedVersion(String artifact) throws IOException {
        Properties pom = new Properties();
        try (InputStream in = inRatisJar("META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties")) {
            pom.load(in);
        }

        assertThat(pom.getProperty("version")).as(ADVICE).isEqualTo(VERSION);
    }

    @ParameterizedTest
    @MethodSource("originals")
    void theOriginalIsUnchanged(String name) throws Exception {
        try (InputStream in = inRatisJar(name + ".class")) {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(in.readAllBytes());

            assertThat(HexFormat.of().formatHex(digest))
                    .as("%s has changed. %s", name, ADVICE)
                    .isEqualTo(ORIGINALS.get(name));
        }
    }

    @Test
    void everyReplacedClassIsPinned() throws IOException {
        Path sources = Checkout.file("metadata-quorum/src/main/java");
        try (Stream<Path> files = Files.walk(sources.resolve("org/apache/ratis"))) {
            assertThat(files.filter(Files::isRegularFile).map(sources::relativize))
                    .as("the classes that replace those of Ratis; each needs the checksum of its original in this test")
                    .containsExactlyInAnyOrderElementsOf(originals().stream()
                            .map(name -> Path.of(name + ".java"))
                            .toList());
        }
    }

    private static Set<String> originals() {
        return ORIGINALS.keySet();
    }

    /** Opens a file in the jars of Ratis, which come after the replacements on the class path. */
    private static InputStream inRatisJar(String file) throws IOException {
        List<URL> found = Collections.list(
                        ReplacedRatisClassesTest.class.getClassLoader().getResources(file))
                .stream()
                .filter(url -> url.getPath().matches(".*/ratis-[^/]+\\.jar!/.*"))
                .toList();
        assertThat(found)
                .as("One jar of Ratis should contain %s. %s", file, ADVICE)
                .hasSize(1);
        return found.getFirst().openStream();
    }
}
