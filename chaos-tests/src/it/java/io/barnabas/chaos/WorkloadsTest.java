package io.barnabas.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.chaos.report.ReportPage;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Examination;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.check.Unavailability;
import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.chaos.run.load.LoadContext;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.Workload;
import io.barnabas.chaos.run.load.Workloads;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.seeds.Seeds;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each workload without faults, and checks that its calls succeed and every promise is kept. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WorkloadsTest {

    private static final Duration READING_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_STEPS = 1_000_000;
    private static final long UNAVAILABLE_NS = TimeUnit.SECONDS.toNanos(1);

    @TempDir
    static Path directory;

    @RegisterExtension
    static final ClusterExtension NODES =
            new ClusterExtension(BarnabasCluster.builder().nodes(3).fallbackCommand(NodeProgram.fromClassPath()));

    /**
     * Runs a workload until a number of changes were acknowledged. The workload of topics chooses its calls at random, and
     * runs on until it has made each kind; others make some kinds only when they read back.
     *
     * @param calls the kinds of calls that must have succeeded
     * @param tried a promise that must have been checked
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            produce     | 400 | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            pairs       | 100 | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            relaxed-pairs | 50 | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            leader-acks | 200 | ListOffsets Poll Send | a record acknowledged by the leader alone is lost only with that leader
            compacted   | 200 | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            idle        | 3000 | Poll Send | no record acknowledged with acks=all is lost
            trimmed     | 300 | ListOffsets Poll Send | ListOffsets returns correct offsets
            registers   | 150 | RegisterRead RegisterWrite | a register returns what was last written
            groups      | 400 | Commit Committed Poll Send | a committed offset never moves back
            queues      | 200 | Finish Poll Send Take | a queue delivers each record until it is acknowledged
            transfers   | 300 | EndTransaction Poll PollCommitted Send | a transaction is read whole or not at all
            copies      | 900 | Commit Committed EndTransaction Poll PollCommitted Send | records consumed in transactions are processed exactly once
            delayed     | 300 | Cancel Receive Schedule | a scheduled record is delivered once, unless it is cancelled
            topics      | 15  | CreateTopic DeleteTopic Describe SetConfig | metadata reflects the last change
            keyed       | 1000 | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            sparse      | 4   | ListOffsets Poll Send | no record acknowledged with acks=all is lost
            """)
    void aWorkloadKeepsEveryPromiseWithoutFaults(String name, int acknowledgements, String calls, String tried)
            throws Exception {
        long seed = Seeds.draw();
        Path file = directory.resolve(name + ".jsonl");
        List<String> expected = List.of(calls.split(" "));
        Successes successes = new Successes();
        try (Journal journal = new Journal(file)) {
            Recorder recorder = new Recorder(System::nanoTime, journal, successes);
            recorder.started(name, seed, 3, System.currentTimeMillis());
            run(
                    Workloads.named(
                            name, new LoadContext(recorder, NODES.cluster().bootstrapServers(), seed)),
                    acknowledgements,
                    () -> !name.equals("topics") || successes.kinds.containsAll(expected));
        }
        History history = Journal.of(file);
        Report report = Examination.of(history, Promises.all(GRACE_NS, MAX_STEPS), new Unavailability(UNAVAILABLE_NS));
        System.out.println(report.verdict());
        ReportPage.write(history, report, directory.resolve(name + ".html"));
        assertThat(report.judgements().stream().flatMap(judgement -> judgement.violations().stream()))
                .as("%s, seed %s", name, seed)
                .isEmpty();
        assertThat(report.judgements()).as("%s, seed %s", name, seed).allMatch(Judgement::passed);
        assertThat(report.judgements())
                .filteredOn(judgement -> judgement.promise().equals(tried))
                .singleElement()
                .satisfies(judgement -> assertThat(judgement.checked()).isPositive());
        assertThat(successes.kinds).containsExactlyElementsOf(expected);
        assertThat(isTrimmed(history)).isEqualTo(name.equals("trimmed"));
        assertThat(directory.resolve(name + ".html")).content().contains("Passed");
    }

    @Test
    void aNameThatIsNotInTheCatalogueIsRefusedWithThoseThatAre() {
        LoadContext context =
                new LoadContext(new Recorder(System::nanoTime), NODES.cluster().bootstrapServers(), 1);
        assertThatThrownBy(() -> Workloads.named("nonsense", context))
                .hasMessageContaining("\"nonsense\"")
                .hasMessageContaining("leader-acks");
        assertThat(Workloads.all(context)).extracting(Workload::name).containsExactlyElementsOf(Workloads.names());
    }

    private static void run(Workload load, int acknowledgements, BooleanSupplier hasMadeAllCalls) throws Exception {
        try (load;
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", NODES.cluster().bootstrapServers()))) {
            load.prepare(admin);
            load.start();
            Awaitility.await(load.name())
                    .atMost(TIMEOUT)
                    .until(() -> load.acknowledged() >= acknowledgements && hasMadeAllCalls.getAsBoolean());
            load.stop();
            load.readBack(READING_TIMEOUT);
            assertThat(load.operations()).isGreaterThan(acknowledgements);
        }
    }

    /** Returns whether a client saw a log start offset above 0. */
    private static boolean isTrimmed(History history) {
        Set<Long> questions = new HashSet<>();
        boolean isTrimmed = false;
        for (Event event : history) {
            switch (event) {
                case Event.Invocation invocation
                when invocation.call() instanceof Call.ListOffsets question
                        && question.timestamp() == Call.ListOffsets.EARLIEST -> questions.add(invocation.operation());
                case Event.Completion(long time, long operation, Result.Ok(Answer.FoundOffset found)) ->
                    isTrimmed |= questions.contains(operation) && found.offset() > 0;
                default -> {}
            }
        }
        return isTrimmed;
    }

    /** Collects the kinds of calls of which at least one has succeeded. */
    private static final class Successes implements Consumer<Event> {

        private final Map<Long, Call> calls = new HashMap<>();
        private final Set<String> kinds = new ConcurrentSkipListSet<>();

        @Override
        public void accept(Event event) {
            switch (event) {
                case Event.Invocation invocation -> calls.put(invocation.operation(), invocation.call());
                case Event.Completion(long time, long operation, Result.Ok ok) ->
                    kinds.add(calls.get(operation).getClass().getSimpleName());
                default -> {}
            }
        }
    }
}
