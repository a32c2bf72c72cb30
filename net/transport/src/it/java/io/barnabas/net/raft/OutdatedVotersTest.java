package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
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
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("cluster")
class OutdatedVotersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** More than the other history gets before its term is higher. */
    private static final int LOST_ENTRIES = 20;

    @TempDir
    Path directory;

    private final List<Logger> loggers = Stream.of(LostCommits.class, OutdatedVoters.class)
            .map(type -> (Logger) LoggerFactory.getLogger(type))
            .toList();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };

    private LocalServers servers;

    @BeforeEach
    void start() throws IOException {
        appender.start();
        loggers.forEach(logger -> logger.addAppender(appender));
        servers = new LocalServers(
                directory, 3, _ -> {}, (id, port) -> LocalServers.transport(LocalServers.config(id, port), null));
        servers.startAll();
        commit("first", "1", "2", "3");
    }

    @AfterEach
    void stop() throws IOException {
        loggers.forEach(logger -> logger.detachAppender(appender));
        servers.close();
    }

    @Test
    void anOutdatedVoterDoesNotElectALeaderWithoutTheNewestEntries() throws IOException {
        keepCopy("2");
        commitUntilStoredBy3("2");
        servers.stop("3");
        commit("newest", "1", "2");
        servers.stop("1");
        returnCopy("2");
        servers.start("3");

        await().atMost(TIMEOUT)
                .until(() -> !warnings.isEmpty() || servers.leader().isPresent());
        assertThat(warnings).singleElement().asString().contains("node 2 runs on an outdated disk", "nodes [1]");
        await().atMost(TIMEOUT)
                .during(LocalServers.ELECTION_MAX.multipliedBy(3))
                .until(() -> servers.leader().isEmpty());

        servers.start("1");
        commit("after", "1", "2", "3");
        assertThat(List.of("1", "2", "3")).allMatch(id -> servers.lines(id).contains("newest"));

        // A voter that has caught up counts again.
        servers.stop(servers.leader().filter(leader -> !leader.equals("2")).orElse("1"));
        commit("last", "2");
    }

    @Test
    void allVotersElectTheNewestLogAlthoughMostOfThemAreOutdated() throws IOException {
        keepCopy("1");
        keepCopy("2");
        commitUntilStoredBy3("1");
        commitUntilStoredBy3("2");
        commit("newest", "3");
        servers.stop("3");
        servers.stop("1");
        servers.stop("2");
        for (String id : List.of("1", "2")) {
            replaceByCopy(id);
            servers.startWithoutElections(id);
        }
        servers.start("3");

        commit("after", "1", "2", "3");

        assertThat(List.of("1", "2", "3")).allMatch(id -> servers.lines(id).contains("newest"));
    }

    @Test
    void aNodeThatCannotUseItsFileIsStillElected() throws IOException {
        servers.stop("1");
        commit("newest", "2", "3");
        servers.stop("2");
        servers.stop("3");
        Files.deleteIfExists(progressOf3());
        Files.createDirectories(progressOf3().resolve("obstacle"));
        servers.start("1");
        servers.start("3");

        commit("after", "1", "3");

        assertThat(warnings.getFirst()).contains("cannot read", VoterProgress.FILE);
    }

    @Test
    void aFollowerReportsALeaderThatLacksItsCommittedEntries() throws IOException {
        // Node 3 cannot know that this copy is outdated.
        servers.stop("3");
        keepCopy("2");
        for (int i = 0; i < LOST_ENTRIES; i++) {
            commit("lost " + i, "1");
        }
        long lostTerm = servers.division("1").getInfo().getCurrentTerm();
        servers.stop("1");
        returnCopy("2");
        servers.start("3");
        // Entries of the same term could not be told apart, and a leader with a lower term would step down.
        commit("other", "3");
        while (servers.division("3").getInfo().getCurrentTerm() <= lostTerm) {
            String leader = servers.leader().orElse("3");
            servers.stop(leader);
            servers.start(leader);
            commit("other", "3");
        }
        assertThat(warnings).isEmpty();
        servers.start("1");

        await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
            servers.propose(servers.leader().orElseThrow(), "more").join();
            return warnings.stream().anyMatch(warning -> warning.contains("which this node has committed"));
        });
    }

    private void commit(String line, String... readers) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> servers.propose(servers.leader().orElseThrow(), line)
                        .join()
                        .isSuccess());
        await().atMost(TIMEOUT)
                .until(() -> Stream.of(readers).allMatch(id -> servers.lines(id).contains(line)));
    }

    /** Commits an entry that a voter's copy lacks, and waits until the file of node 3 says that the voter has it. */
    private void commitUntilStoredBy3(String voter) throws IOException {
        commit("seen " + voter, voter);
        TermIndex before = servers.division(voter).getRaftLog().getLastEntryTermIndex();
        commit("stored " + voter, voter);
        await().atMost(TIMEOUT).until(() -> VoterProgress.read(progressOf3()).isOutdated(voter, before));
    }

    private Path progressOf3() {
        return directory
                .resolve("3")
                .resolve(servers.group.getGroupId().getUuid().toString())
                .resolve(VoterProgress.FILE);
    }

    private void keepCopy(String id) throws IOException {
        servers.stop(id);
        Path from = directory.resolve(id);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve("copy-" + id).resolve(from.relativize(file)));
            }
        }
        servers.start(id);
    }

    private void returnCopy(String id) throws IOException {
        servers.stop(id);
        replaceByCopy(id);
        servers.start(id);
    }

    private void replaceByCopy(String id) throws IOException {
        Files.move(directory.resolve(id), directory.resolve("replaced-" + id));
        Files.move(directory.resolve("copy-" + id), directory.resolve(id));
    }
}
