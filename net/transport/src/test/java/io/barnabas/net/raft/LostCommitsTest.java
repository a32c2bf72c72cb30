package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("cluster")
class LostCommitsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** More than the other history gets before its term is higher. */
    private static final int LOST_ENTRIES = 20;

    @TempDir
    Path directory;

    private final List<String> errors = new CopyOnWriteArrayList<>();

    @Test
    void aFollowerReportsALeaderThatLacksItsCommittedEntries() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(LostCommits.class);
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                errors.add(event.getFormattedMessage());
            }
        };
        appender.start();
        logger.addAppender(appender);
        try (LocalServers servers = new LocalServers(
                directory, 3, _ -> {}, (id, port) -> LocalServers.transport(LocalServers.config(id, port), null))) {
            servers.startAll();
            commit(servers, "first", "2");
            servers.stop("3");
            servers.stop("2");
            copy(directory.resolve("2"), directory.resolve("outdated"));
            servers.start("2");
            for (int i = 0; i < LOST_ENTRIES; i++) {
                commit(servers, "lost " + i, "1");
            }
            long lostTerm = servers.division("1").getInfo().getCurrentTerm();
            servers.stop("1");
            servers.stop("2");
            Files.move(directory.resolve("2"), directory.resolve("replaced"));
            Files.move(directory.resolve("outdated"), directory.resolve("2"));
            servers.start("2");
            servers.start("3");
            // Entries of the same term could not be told apart, and a leader with a lower term would step down.
            commit(servers, "other", "3");
            while (servers.division("3").getInfo().getCurrentTerm() <= lostTerm) {
                String leader = servers.leader().orElse("3");
                servers.stop(leader);
                servers.start(leader);
                commit(servers, "other", "3");
            }
            assertThat(errors).isEmpty();
            servers.start("1");

            await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
                servers.propose(servers.leader().orElseThrow(), "more").join();
                return !errors.isEmpty();
            });

            assertThat(errors.getFirst()).contains("which this node has committed");
        } finally {
            logger.detachAppender(appender);
        }
    }

    private static void commit(LocalServers servers, String line, String reader) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> servers.propose(servers.leader().orElseThrow(), line)
                        .join()
                        .isSuccess());
        await().atMost(TIMEOUT).until(() -> servers.lines(reader).contains(line));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
