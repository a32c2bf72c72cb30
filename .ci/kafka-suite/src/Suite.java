import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.internals.Exit;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The run of Kafka's tests: chooses them, starts one cluster for all that need the same, and counts the results. */
public final class Suite {

    private static final PrintStream SHELL = System.out;

    /** The counts of one product's run. Failures are either known differences or unexpected. */
    private record Result(Nodes.Product product, int passed, int passedAtSecondTry, int known, int unexpected) {}

    private final Launcher launcher = LauncherFactory.create();
    private final Nodes.Product product;
    private final Path logs;
    private final PrintStream log;
    private final TestList differences;
    private Nodes nodes;

    private Suite(Nodes.Product product, Path logs, TestList differences) throws IOException {
        this.product = product;
        this.logs = logs;
        this.log = new PrintStream(Files.newOutputStream(logs.resolve("tests.log")), true);
        this.differences = differences;
    }

    public static void main(String[] arguments) throws Exception {
        Path lists = Path.of(arguments[0]);
        Path work = Path.of(arguments[1]);
        System.setProperty("suite.log", work.resolve("logs/clients.log").toString());
        List<String> names = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
        Nodes.Product single = names.remove("--kafka") ? Nodes.Product.KAFKA : Nodes.Product.BARNABAS;
        List<Nodes.Product> products =
                names.remove("--both") ? List.of(Nodes.Product.KAFKA, Nodes.Product.BARNABAS) : List.of(single);
        boolean withDifferences = names.remove("--differences");

        TestList differences = TestList.read(lists.resolve("differences"));
        List<KafkaTest> tests = KafkaTest.find(work.resolve("lib"), TestList.read(lists.resolve("left-out")));
        tests.removeIf(test -> !withDifferences && differences.has(test.name()));
        TestList chosen = TestList.of(names);
        tests.removeIf(test -> !names.isEmpty() && !chosen.has(test.name()));
        if (tests.isEmpty()) {
            SHELL.println("kafka-suite: no test to run for " + names + "; see the files left-out and differences");
            System.exit(2);
        }

        Runtime.getRuntime().addShutdownHook(new Thread(Suite::killChildren));
        int code = 1;
        try {
            List<Result> results = new ArrayList<>();
            for (Nodes.Product product : products) {
                Path logs = Files.createDirectories(work.resolve("logs").resolve(product.toString()));
                results.add(new Suite(product, logs, differences).run(tests));
            }
            print(results);
            // Beside Barnabas, Kafka is only counted.
            code = results.getLast().unexpected() == 0 ? 0 : 1;
        } catch (Exception e) {
            e.printStackTrace(SHELL);
        } finally {
            killChildren();
            // Tests leave threads and shutdown hooks that wait for the nodes.
            Runtime.getRuntime().halt(code);
        }
    }

    private static void print(List<Result> results) {
        String row = "%-8s  %6s  %11s  %6s  %17s%n";
        SHELL.printf(row, "against", "passed", "at 2nd try", "failed", "known differences");
        for (Result result : results) {
            SHELL.printf(
                    row,
                    result.product(),
                    result.passed(),
                    result.passedAtSecondTry(),
                    result.known() + result.unexpected(),
                    result.known());
        }
    }

    private static void killChildren() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    private Result run(List<KafkaTest> tests) throws Exception {
        SHELL.println("kafka-suite: against " + product);
        int passed = 0;
        int passedAtSecondTry = 0;
        int known = 0;
        int unexpected = 0;
        for (KafkaTest test : tests) {
            Instant begun = Instant.now();
            boolean mayFail = product == Nodes.Product.BARNABAS && differences.has(test.name());
            Optional<Throwable> failure = run(test);
            if (failure.isPresent() && !mayFail) {
                // Kafka's tests expect a cluster of their own, and some a machine that is not busy.
                SHELL.println("once more on a new cluster: " + test.name() + ": " + summary(failure.get()));
                stopNodes();
                failure = run(test);
                if (failure.isEmpty()) {
                    passedAtSecondTry++;
                }
            }
            String result;
            if (failure.isEmpty()) {
                result = "passed";
                passed++;
            } else if (mayFail) {
                result = "differs";
                known++;
            } else {
                result = "FAILED";
                unexpected++;
            }
            SHELL.printf(
                    "%s %s (%d ms) %s%n",
                    result,
                    test.name(),
                    Duration.between(begun, Instant.now()).toMillis(),
                    failure.map(Suite::summary).orElse(""));
        }
        stopNodes();
        return new Result(product, passed, passedAtSecondTry, known, unexpected);
    }

    private Optional<Throwable> run(KafkaTest test) throws Exception {
        System.setOut(log);
        System.setErr(log);
        Exit.resetExitProcedure();
        log.println("== " + test.name());
        if (nodes != null && !(nodes.shape().equals(test.shape()) && Cleaner.clean(nodes))) {
            stopNodes();
        }
        Optional<Throwable> failure;
        try {
            if (nodes == null) {
                nodes = new Nodes(product, test.shape(), logs);
                nodes.start();
            }
            failure = execute(test);
        } catch (IOException e) {
            stopNodes();
            failure = Optional.of(e);
        }
        failure.ifPresent(cause -> cause.printStackTrace(log));
        return failure;
    }

    private Optional<Throwable> execute(KafkaTest test) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        try (OutsideCluster cluster = new OutsideCluster(nodes)) {
            ClusterExtension.handOut(cluster);
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectMethod(
                                    test.method().getDeclaringClass(), test.method()))
                            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                            .configurationParameter(
                                    "junit.jupiter.extensions.autodetection.include", "ClusterExtension")
                            .build(),
                    results);
        }
        TestExecutionSummary summary = results.getSummary();
        if (!summary.getFailures().isEmpty()) {
            return Optional.of(summary.getFailures().getFirst().getException());
        }
        return summary.getTestsSucceededCount() > 0 ? Optional.empty() : Optional.of(new AssertionError("did not run"));
    }

    private void stopNodes() throws IOException {
        if (nodes != null) {
            nodes.stop();
            nodes = null;
        }
    }

    private static String summary(Throwable failure) {
        String text = failure.toString().replaceAll("\\s+", " ");
        return text.substring(0, Math.min(text.length(), 400));
    }
}
