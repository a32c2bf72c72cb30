package io.barnabas.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.chaos.attack.Attack;
import io.barnabas.chaos.run.AttackRun.Harm;
import io.barnabas.chaos.run.AttackRun.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs every attack briefly, and checks that it affects neither the nodes nor their other clients. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
class AttackRunIT {

    private static final Duration PRESSURE = Duration.ofSeconds(1);
    /** A limit for a loaded machine; that of {@code barnabas chaos attack} is one second. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Kept, with the journal and the logs, when the test fails. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void noAttackHarmsANodeOrItsOtherClients() throws InterruptedException {
        Path home = Path.of(System.getProperty("barnabas.home"));

        Outcome outcome = new AttackRun(
                        new AttackRun.Options(home, directory.resolve("run"), Attack.all(), PRESSURE),
                        System.out::println)
                .run();

        assertThat(outcome.report().passed()).as(outcome.report().verdict()).isTrue();
        assertThat(outcome.harms()).allMatch(harm -> harm.isWithin(LIMIT));
        assertThat(outcome.harms()).extracting(Harm::attack).contains(AttackRun.PEACE);
        assertThat(outcome.recovered()).isTrue();
        assumeTrue(outcome.harms().size() > Attack.all().size(), "the attacks on disks need root and loop devices");
    }
}
