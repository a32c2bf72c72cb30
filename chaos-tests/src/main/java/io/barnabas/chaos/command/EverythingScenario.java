package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.RandomPlans;
import io.barnabas.chaos.rules.everything.Shrinker;
import io.barnabas.chaos.run.everything.PlanRun;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.Causes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs random plans until the time is over or one fails, and shrinks that plan in the remaining time. */
final class EverythingScenario {

    static final String NAME = "everything";
    static final String DESCRIPTION =
            "random plans of features, operations, mistakes and faults, each on a new cluster";

    private static final int SHOWN_VIOLATIONS = 3;
    private static final int SEEDS = 1_000_000;

    private final Path home;
    private final Path directory;
    private final Map<String, String> settings;
    private final PrintWriter out;
    private final long deadlineNs;
    private int runs;

    /**
     * The result of a run.
     *
     * @param judgements those of the last plan
     * @param failingPlan the file with the shortest plan that has failed
     */
    record Outcome(int plans, List<Judgement> judgements, Optional<Path> failingPlan) {}

    /** @param home the distribution that is tested */
    EverythingScenario(Path home, Path directory, Map<String, String> settings, Duration duration, PrintWriter out) {
        this.home = home;
        this.directory = directory;
        this.settings = settings;
        this.out = out;
        this.deadlineNs = System.nanoTime() + duration.toNanos();
    }

    /** Returns the plans of a seed. The first has that seed itself, so the seed of any plan repeats it. */
    static Stream<RandomPlan> plans(long seed) {
        return Stream.concat(
                        Stream.of(seed),
                        new SplittableRandom(seed).longs(0, SEEDS).boxed())
                .map(RandomPlans::of);
    }

    static RandomPlan read(Path file) {
        try {
            return PlanText.parse(Files.readAllLines(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException("cannot read the plan " + file + ": " + Causes.message(e), e);
        }
    }

    Outcome run(Stream<RandomPlan> plans) {
        List<Judgement> judgements = List.of();
        int count = 0;
        for (var next = plans.iterator(); next.hasNext() && (count == 0 || hasTime()); ) {
            RandomPlan plan = next.next();
            count++;
            judgements = run(plan);
            Set<String> broken = broken(judgements);
            if (!broken.isEmpty()) {
                RandomPlan shortest = Shrinker.shrink(
                        plan, other -> !Collections.disjoint(broken, broken(run(other))), this::hasTime);
                out.println("The shortest plan that has failed:");
                PlanText.lines(shortest).forEach(line -> out.println("  " + line));
                return new Outcome(count, judgements, Optional.of(write(shortest, directory.resolve("failing.plan"))));
            }
        }
        return new Outcome(count, judgements, Optional.empty());
    }

    private boolean hasTime() {
        return System.nanoTime() - deadlineNs < 0;
    }

    private static Set<String> broken(List<Judgement> judgements) {
        return judgements.stream()
                .filter(judgement -> !judgement.passed())
                .map(Judgement::promise)
                .collect(Collectors.toSet());
    }

    private List<Judgement> run(RandomPlan plan) {
        Path logs = directory.resolve("plan-" + ++runs);
        if (Files.exists(logs)) {
            throw new CommandFailedException(logs + " exists; choose another --dir");
        }
        tell("== " + write(plan, logs.resolve("plan")));
        PlanText.lines(plan).subList(0, 1 + plan.topics().size()).forEach(this::tell);
        try {
            List<Judgement> judgements = PlanRun.run(plan, home, logs, settings, this::tell).stream()
                    .map(EverythingScenario::shortened)
                    .toList();
            VerdictText.print(out, judgements);
            return judgements;
        } catch (IOException | IllegalStateException e) {
            throw new CommandFailedException(Causes.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("the run was interrupted", e);
        }
    }

    private static Judgement shortened(Judgement all) {
        return new Judgement(
                all.promise(),
                all.checked(),
                all.broken(),
                all.violations().stream().limit(SHOWN_VIOLATIONS).toList(),
                all.undecided());
    }

    private static Path write(RandomPlan plan, Path file) {
        try {
            Files.createDirectories(file.getParent());
            return Files.write(file, PlanText.lines(plan));
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + file + ": " + Causes.message(e), e);
        }
    }

    private void tell(String line) {
        out.println(line);
        out.flush();
    }
}
