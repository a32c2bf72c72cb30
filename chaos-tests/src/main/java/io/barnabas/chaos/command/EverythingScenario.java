package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.RandomPlans;
import io.barnabas.chaos.rules.everything.Shrinker;
import io.barnabas.chaos.run.everything.EverythingPlan;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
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

    private static final int SHOWN_VIOLATIONS = 5;
    private static final int SEEDS = 1_000_000;

    private final Path home;
    private final Optional<Path> earlier;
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

    /**
     * Prepares a run.
     *
     * @param home the distribution that is tested
     * @param earlier the distribution from which plans may upgrade
     */
    EverythingScenario(
            Path home,
            Optional<Path> earlier,
            Path directory,
            Map<String, String> settings,
            Duration duration,
            PrintWriter out) {
        if (directory.toAbsolutePath().toString().contains(" ")) {
            throw new CommandFailedException(
                    "the path '" + directory.toAbsolutePath() + "' has a space; choose another --dir");
        }
        for (Path distribution :
                Stream.concat(Stream.of(home), earlier.stream()).toList()) {
            if (!Files.isExecutable(distribution.resolve("bin/barnabas"))) {
                throw new CommandFailedException(
                        distribution + " is not an unpacked distribution: it has no bin/barnabas");
            }
        }
        this.earlier = earlier;
        this.home = home;
        this.directory = directory;
        this.settings = settings;
        this.out = out;
        this.deadlineNs = System.nanoTime() + duration.toNanos();
    }

    /** Returns the plans of a seed. The first has that seed itself, so the seed of any plan repeats it. */
    static Stream<RandomPlan> plans(long seed, boolean upgrades) {
        return Stream.concat(
                        Stream.of(seed),
                        new SplittableRandom(seed).longs(0, SEEDS).boxed())
                .map(upgrades ? RandomPlans::withUpgrade : RandomPlans::of);
    }

    static RandomPlan read(Path file) {
        try {
            return PlanText.parse(Files.readAllLines(file));
        } catch (NoSuchFileException e) {
            throw new CommandFailedException("there is no file " + file, e);
        } catch (CharacterCodingException e) {
            throw new CommandFailedException("cannot read the plan " + file + ": save it as UTF-8", e);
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
                Path file = write(plan, directory.resolve("failing.plan"));
                tell("The plan has failed, and is saved in " + file + ".");
                RandomPlan shortest = Shrinker.shrink(plan, other -> failsToo(other, broken, file), this::hasTime);
                out.println("The shortest plan that has failed:");
                PlanText.lines(shortest).forEach(line -> out.println("  " + line));
                return new Outcome(count, judgements, Optional.of(file));
            }
        }
        return new Outcome(count, judgements, Optional.empty());
    }

    /** Runs a shorter plan, and saves it if it fails one of the same checks. */
    private boolean failsToo(RandomPlan shorter, Set<String> broken, Path file) {
        tell("Trying whether it also fails with " + shorter.steps().size() + " of its steps.");
        boolean fails = !Collections.disjoint(broken, broken(run(shorter)));
        if (fails) {
            write(shorter, file);
        }
        return fails;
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
            List<Judgement> judgements = EverythingPlan.run(plan, home, earlier, logs, settings, this::tell).stream()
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

    /** Keeps one of the violations that differ only in their keys, offsets and times. */
    private static Judgement shortened(Judgement all) {
        Set<String> kinds = new HashSet<>();
        return new Judgement(
                all.promise(),
                all.checked(),
                all.broken(),
                all.violations().stream()
                        .filter(violation -> kinds.add(violation.what().replaceAll("\\S*r\\d+|(?<!node )\\d+", "")))
                        .limit(SHOWN_VIOLATIONS)
                        .toList(),
                all.undecided(),
                all.figures());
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
