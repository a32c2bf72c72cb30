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
            "156b55ff942ceafe8624031dd7c05d66d69572c63fa5c69d07573efe73e4f597",
            "org/apache/ratis/server/raftlog/segmented/CacheInvalidationPolicy",
            "050dff01636d8ba81fd438f75fe11e7e455e2fd134ec8c9f6f0206a9c1c09c5a",
            "org/apache/ratis/server/raftlog/segmented/LogSegment",
            "e55e7dfd758a1973ab9fda894b44a5bca192cb51989efa58cfba755cf766440a",
            "org/apache/ratis/util/AtomicFileOutputStream",
            "eb5c413e650d76fb4387e2d5daf8df08bfbb9fb9518650b2cb07cc3abc5898f4",
            "org/apache/ratis/util/AwaitForSignal",
            "8e410022ffb1fb9ea6d9debb4ed8415d3e66f0fa379f2e7cc2f379a7a279cf78",
            "org/apache/ratis/util/JmxRegister",
            "49b18875fb6d662d5ee2ebab8ee1c96932b3276f1e5cc0e82af7814597ebc102");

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
