package io.barnabas.cli.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;
import org.slf4j.LoggerFactory;

/** Collects the texts by which metadata leaves the nodes of a cluster, and this process's log from its creation on. */
final class Disclosures implements AutoCloseable {

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final StringBuffer log = new StringBuffer();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.append(event.getFormattedMessage()).append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    Disclosures() {
        appender.start();
        root.addAppender(appender);
    }

    /** Returns the texts by their origin. */
    Map<String, String> of(ClusterFixture cluster, Path directory) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        for (String command : List.of("link list --output json", "link status --output json", "export")) {
            texts.put(command, cluster.run(command).toString());
        }
        texts.put("bundle", bundle(cluster, directory.resolve("bundle.zip")));
        texts.put("backup", backup(cluster, Files.createDirectory(directory.resolve("bucket"))));
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String path : List.of("/api/v1/links", "/api/v1/health", "/metrics")) {
                HttpRequest get = HttpRequest.newBuilder(URI.create(cluster.openConsole() + path))
                        .build();
                texts.put(
                        path,
                        http.send(get, HttpResponse.BodyHandlers.ofString()).body());
            }
        }
        texts.put("log", log.toString());
        return texts;
    }

    private static String bundle(ClusterFixture cluster, Path file) throws IOException {
        cluster.succeed("bundle " + file + " --dir " + cluster.files().directory());
        StringBuilder text = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                text.append(new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return text.toString();
    }

    private static String backup(ClusterFixture cluster, Path bucket) throws IOException {
        cluster.succeed("config set nodes storage.url=" + bucket);
        try {
            Path file = await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> firstBackup(bucket), Optional::isPresent)
                    .orElseThrow();
            try (InputStream text = new GZIPInputStream(Files.newInputStream(file))) {
                return new String(text.readAllBytes(), ISO_8859_1);
            }
        } finally {
            assertThat(cluster.run("config unset nodes storage.url").exit()).isZero();
        }
    }

    private static Optional<Path> firstBackup(Path bucket) throws IOException {
        return LiveFiles.in(bucket).stream()
                .filter(file -> file.toString().endsWith(".gz"))
                .findFirst();
    }

    @Override
    public void close() {
        root.detachAppender(appender);
    }
}
