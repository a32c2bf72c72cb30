package io.barnabas.cli.bench.compare;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;

/** Fetches Apache Kafka and its MirrorMaker from Maven Central, once for each version. */
public final class KafkaJars {

    private static final String LIBRARIES = "lib";

    private KafkaJars() {}

    /**
     * Returns the directory of the jars, and fetches them when they are missing.
     *
     * @param cache the directory where the jars of all versions are kept
     */
    public static Path fetch(Path cache, String version) {
        return fetch(home(cache, version), "kafka-broker.xml", version);
    }

    /** Returns the directory that {@link #fetch} would fill. */
    public static Path directory(Path cache, String version) {
        return home(cache, version).resolve(LIBRARIES);
    }

    private static Path home(Path cache, String version) {
        return cache.resolve("kafka-" + version);
    }

    /** Returns the directory of the jars of MirrorMaker 2, and fetches them when they are missing. */
    public static Path fetchMirrorMaker(Path cache, String version) {
        return fetch(cache.resolve("mirrormaker-" + version), "mirrormaker.xml", version);
    }

    private static Path fetch(Path home, String pomName, String version) {
        Path libraries = home.resolve(LIBRARIES);
        Path complete = home.resolve("complete");
        if (Files.exists(complete)) {
            return libraries;
        }
        Path log = home.resolve("maven.log");
        try {
            Files.createDirectories(libraries);
            try (InputStream pom = Objects.requireNonNull(KafkaJars.class.getResourceAsStream(pomName))) {
                Files.copy(pom, home.resolve("pom.xml"), StandardCopyOption.REPLACE_EXISTING);
            }
            int code = maven(home, version, libraries, log).waitFor();
            if (code != 0) {
                throw new CommandFailedException(
                        "Maven could not fetch Apache Kafka " + version + "; see " + log.toAbsolutePath());
            }
            Files.createFile(complete);
            return libraries;
        } catch (IOException e) {
            throw new CommandFailedException("cannot keep Apache Kafka in " + home + ": " + Failures.line(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    private static Process maven(Path home, String version, Path libraries, Path log) {
        List<String> command = List.of(
                "mvn",
                "-B",
                "-q",
                "-f",
                home.resolve("pom.xml").toString(),
                "-Dkafka.version=" + version,
                "-DincludeScope=runtime",
                "-DoutputDirectory=" + libraries.toAbsolutePath(),
                "dependency:copy-dependencies");
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new CommandFailedException(
                    "needs Maven (mvn) on the PATH to fetch Apache Kafka; get it from https://maven.apache.org", e);
        }
    }
}
