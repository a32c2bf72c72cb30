package io.barnabas.net.feature.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.message.TableMessages.Condition;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The node's side of a converter that misbehaves, for which a shell stands in. */
class ConverterProcessTest {
    private static final long GB = 1L << 30;
    private static final ConverterMessages.TableWork ORDER = new ConverterMessages.TableWork(
            new ConverterMessages.Places("", "", ""),
            new ConverterMessages.Topic(
                    "orders", "", 1, new ConverterMessages.Settings("append", "", "", -1, false, 0), Map.of()),
            new ConverterMessages.Ownership(0, false, true),
            new ConverterMessages.Convert(),
            2,
            0,
            0);

    /** Its answers are larger than a pipe. */
    private static final ConverterProcess.Questions LARGE_ANSWERS = new ConverterProcess.Questions() {
        @Override
        public Answer permission(ConverterMessages.Permission question) {
            return Answer.refused("x".repeat(1 << 20));
        }

        @Override
        public Answer schema(ConverterMessages.SchemaQuestion question) {
            throw new AssertionError(question);
        }
    };

    private static ConverterProcess shell(String script) throws IOException {
        return new ConverterProcess(new ProcessBuilder("sh", "-c", script));
    }

    @Test
    void theEndOfAConverterEndsItsOrder() throws Exception {
        try (ConverterProcess process = shell("exit 3")) {
            assertThatThrownBy(() -> process.call(ORDER, LARGE_ANSWERS, () -> true))
                    .hasMessageStartingWith("the converter has ended with exit code 3");
        }
    }

    @Test
    void aConverterThatStopsReadingDoesNotBlockTheNode() throws Exception {
        AtomicInteger polls = new AtomicInteger();
        try (ConverterProcess process = shell("echo '{\"@type\":\"Permission\"}'; exec sleep 600")) {
            assertThatThrownBy(() -> process.call(ORDER, LARGE_ANSWERS, () -> polls.incrementAndGet() < 3))
                    .hasMessageContaining("took too long");
            await().until(() -> !process.isAlive());
        }
    }

    @Test
    void aNodeWithoutTheMemoryStartsNoConverter() {
        assertThat(ConverterCommand.shortage(GB, GB / 2, 1)).get().asString().contains("1536 MB", "has 1024 MB");
        assertThat(ConverterCommand.shortage(2 * GB, GB / 2, 2)).isEmpty();
        assertThat(ConverterCommand.shortage(16 * GB, 10 * GB, 2)).isEmpty();
    }

    @Test
    void onlyLastingProblemsAndRecentGapsAreFindings() {
        long week = Duration.ofDays(7).toMillis();
        assertThat(finding(5_000, 5_000, 0, week)).isEmpty();
        assertThat(finding(60_000, 60_000, 0, week)).get().asString().contains("has a problem: the store is away.");
        assertThat(finding(0, 900_000, 0, week))
                .get()
                .asString()
                .contains("has not caught up", "; the gap is growing.");
        assertThat(finding(0, 0, 1, week)).get().asString().contains("up to 7 offsets");
        assertThat(finding(0, 0, 1, week + 1)).isEmpty();
    }

    private static Optional<String> finding(long problemMs, long behindMs, long lastGapMs, long nowMs) {
        Condition table = new Condition(
                "orders",
                "the store is away",
                problemMs,
                0,
                behindMs,
                new Totals(1, 0, 7, 1, 1),
                lastGapMs,
                new CatchUp.Trend(900, -5, 30_000),
                List.of());
        return TableSurvey.finding(table, nowMs).map(Finding::text);
    }
}
