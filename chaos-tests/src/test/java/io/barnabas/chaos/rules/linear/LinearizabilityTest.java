package io.barnabas.chaos.rules.linear;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {

    private static final int RUNS = 5_000;

    private final List<Operation> history = new ArrayList<>();
    private long operations;

    @Test
    void operationsOneAfterTheOther() {
        now(read(-1));
        now(write(1));
        now(read(1));
        now(write(2));
        now(read(2));
        assertThat(verdict()).isInstanceOf(Verdict.Linearizable.class);
    }

    @Test
    void aReadOfWhatWasOverwrittenIsImpossibleAndSaysWhatWasPossible() {
        now(write(1));
        now(write(2));
        Operation stale = now(read(1));

        Verdict.Impossible<Long> impossible = (Verdict.Impossible<Long>) verdict();
        assertThat(impossible.impossible()).isEqualTo(stale);
        assertThat(impossible.states()).containsExactly(2L);
        assertThat(impossible.underWay()).isEmpty();
        assertThat(impossible.before()).hasSize(2);
    }

    @Test
    void overlappingOperationsTakeEffectInAnyOrder() {
        Operation one = begin(write(1));
        Operation two = begin(write(2));
        end(two);
        now(read(2));
        now(read(1));
        end(one);
        assertThat(verdict()).isInstanceOf(Verdict.Linearizable.class);
    }

    @Test
    void butInOneOrderForEveryone() {
        Operation one = begin(write(1));
        Operation two = begin(write(2));
        now(read(2));
        now(read(1));
        now(read(2));
        end(one);
        end(two);
        assertThat(verdict()).isInstanceOf(Verdict.Impossible.class);
    }

    @Test
    void anUnknownWriteMayTakeEffectMuchLater() {
        now(write(1));
        now(unknown(new Call.RegisterWrite("k", 2)));
        now(read(1));
        now(write(3));
        now(read(3));
        now(read(2));
        now(read(2));
        assertThat(verdict()).isInstanceOf(Verdict.Linearizable.class);
    }

    @Test
    void butOnlyOnce() {
        now(unknown(new Call.RegisterWrite("k", 2)));
        now(read(2));
        now(write(3));
        now(read(2));
        assertThat(verdict()).isInstanceOf(Verdict.Impossible.class);
    }

    @Test
    void tooManyOverlappingOperationsAreUndecidedAndNotPassed() {
        List<Operation> writes = new ArrayList<>();
        for (int value = 1; value <= 20; value++) {
            writes.add(begin(write(value)));
        }
        now(read(21));
        writes.forEach(this::end);

        assertThat(Linearizability.check(new RegisterModel(), history, 1_000)).isInstanceOf(Verdict.Undecided.class);
    }

    /** A write with an unknown result is settled once its value is read, so such writes do not accumulate. */
    @Test
    void aLongHistoryWithManyUnknownWritesTakesFewSteps() {
        for (int value = 1; value <= 5_000; value++) {
            now(unknown(new Call.RegisterWrite("k", value)));
            now(read(value));
        }
        assertThat(Linearizability.check(new RegisterModel(), history, 50_000))
                .isInstanceOf(Verdict.Linearizable.class);
    }

    /**
     * Compares the results for small random histories with a search of all orders and all choices of unknown
     * operations.
     */
    @Test
    void agreesWithTryingEveryOrder() {
        long first = Seeds.draw();
        int runs = Seeds.count(RUNS);
        int possible = 0;
        for (long seed = first; seed < first + runs; seed++) {
            history.clear();
            randomHistory(new SplittableRandom(seed));
            boolean expected = everyOrder(-1L, new HashSet<>());
            boolean found = verdict() instanceof Verdict.Linearizable;
            assertThat(found).as("seed %d: %s", seed, history).isEqualTo(expected);
            possible += expected ? 1 : 0;
        }
        if (runs > 1) {
            assertThat(possible).isBetween(runs / 10, runs * 9 / 10);
        }
    }

    private void randomHistory(SplittableRandom random) {
        List<Operation> open = new ArrayList<>();
        int left = 2 + random.nextInt(5);
        while (left > 0 || !open.isEmpty()) {
            if (left > 0 && (open.isEmpty() || random.nextInt(5) < 3)) {
                left--;
                open.add(begin(randomOperation(random)));
            } else {
                end(open.remove(random.nextInt(open.size())));
            }
        }
    }

    private Operation randomOperation(SplittableRandom random) {
        int value = random.nextInt(1, 4);
        return switch (random.nextInt(5)) {
            case 0, 1 -> write(value);
            case 2 -> unknown(new Call.RegisterWrite("k", value));
            default -> read(random.nextInt(6) == 0 ? -1 : value);
        };
    }

    /**
     * Returns whether the remaining operations have a valid order. The next one may be any that was invoked before all
     * the remaining completions.
     */
    private boolean everyOrder(Long state, Set<Operation> done) {
        boolean isOver = true;
        Set<Operation> began = new HashSet<>();
        List<Operation> candidates = new ArrayList<>();
        for (Operation operation : history) {
            boolean isInvocation = began.add(operation);
            boolean isUnknown = operation.result() instanceof Result.Unknown;
            if (done.contains(operation)) {
                continue;
            }
            if (!isInvocation && !isUnknown) {
                isOver = false;
                break;
            }
            if (isInvocation) {
                candidates.add(operation);
            }
        }
        if (isOver) {
            return true;
        }
        for (Operation next : candidates) {
            Optional<Long> after = new RegisterModel().step(state, next);
            if (after.isPresent()) {
                Set<Operation> more = new HashSet<>(done);
                more.add(next);
                if (everyOrder(after.get(), more)) {
                    return true;
                }
            }
        }
        return false;
    }

    private Verdict<Long> verdict() {
        return Linearizability.check(new RegisterModel(), history, 1_000_000);
    }

    private Operation write(long value) {
        return operation(new Call.RegisterWrite("k", value), new Result.Ok(new Answer.Done()));
    }

    private Operation read(long value) {
        return operation(new Call.RegisterRead("k"), new Result.Ok(new Answer.RegisterValue(value)));
    }

    private Operation unknown(Call call) {
        return operation(call, new Result.Unknown("TIMEOUT"));
    }

    private Operation operation(Call call, Result result) {
        operations++;
        return new Operation(
                new Event.Invocation(operations, operations, 1, call),
                new Event.Completion(operations, operations, result));
    }

    private Operation now(Operation operation) {
        end(begin(operation));
        return operation;
    }

    private Operation begin(Operation operation) {
        history.add(operation);
        return operation;
    }

    private void end(Operation operation) {
        history.add(operation);
    }
}
