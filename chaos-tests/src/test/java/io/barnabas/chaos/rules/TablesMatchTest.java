package io.barnabas.chaos.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.checkpoint.TablesMatch;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.TableContent;
import io.barnabas.chaos.rules.history.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Each test changes a correct run, in which record 2 is aborted, and record N is sent at N seconds and has offset N. */
class TablesMatchTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Excuse FIRST_EXPIRED = new Excuse(Excuse.Kind.EXPIRED, "orders", 1_000);

    private final List<Fact> facts = new ArrayList<>(List.of(
            write(1, 0, Write.Outcome.COMMITTED),
            write(2, 1, Write.Outcome.ABORTED),
            write(3, 2, Write.Outcome.COMMITTED),
            write(4, 0, Write.Outcome.COMMITTED)));
    private final List<LogContent.Entry> log = new ArrayList<>(List.of(entry(1), entry(3), entry(4)));
    private final List<LogContent.Entry> rows = new ArrayList<>(log);
    private final List<TableContent.Gap> gaps = new ArrayList<>();
    private long firstOffset;
    private boolean keepsLatest;
    private String problem = "";

    private static Write write(long number, int transaction, Write.Outcome outcome) {
        return new Write(
                number,
                new Write.Content(Write.Kind.PLAIN, "orders", "r" + number),
                new Write.Origin("client", 1, transaction),
                0,
                number,
                outcome,
                number * 1_000,
                number * 1_000);
    }

    private static LogContent.Entry entry(long number) {
        return entry(number, number);
    }

    private static LogContent.Entry entry(long offset, long number) {
        return new LogContent.Entry(ORDERS, offset, number, 0);
    }

    private List<String> violations(Fact... more) {
        List<Fact> all = new ArrayList<>(facts);
        all.addAll(List.of(more));
        boolean hasDamage = all.stream()
                .anyMatch(fact -> fact instanceof Excuse excuse && excuse.kind().isDamage());
        all.add(LogContent.of(LogContent.Role.PRIMARY, !hasDamage, log, Map.of(ORDERS, 5L)));
        all.add(new TableContent(
                "orders",
                keepsLatest,
                problem,
                List.of(new TableContent.Partition(0, firstOffset, 5, gaps, LogContent.records(rows)))));
        return Journals.judge(Journals.finished(all)).stream()
                .filter(judgement -> judgement.promise().equals(new TablesMatch().promise()))
                .findFirst()
                .orElseThrow()
                .violations()
                .stream()
                .map(Judgement.Violation::what)
                .toList();
    }

    private void assertViolation(String text, Fact... more) {
        assertThat(violations(more)).singleElement().asString().contains(text);
    }

    @Test
    void aCorrectTablePasses() {
        assertThat(violations()).isEmpty();
    }

    @Test
    void aTableMustCatchUp() {
        problem = "does not reach the offsets";
        assertViolation("the table of orders does not reach");
    }

    @Test
    void aCommittedRecordMustBeARow() {
        rows.remove(entry(3));
        assertViolation("lacks r3");
    }

    @Test
    void anOffsetHasOneRow() {
        rows.add(entry(3));
        assertViolation("two rows");
    }

    @Test
    void anAbortedRecordIsNoRow() {
        rows.add(entry(2));
        assertViolation("the aborted record r2");
    }

    @Test
    void aRowMustHaveBeenSent() {
        rows.add(entry(0, 0));
        assertViolation("nobody has sent");
    }

    @Test
    void aRecordIsARowOnlyAtItsOffset() {
        rows.add(entry(0, 1));
        assertViolation("which the log does not have there");
    }

    @Test
    void aRecordOfUnknownOutcomeIsARowExactlyIfTheLogHasIt() {
        facts.add(write(3, 2, Write.Outcome.UNKNOWN));
        log.remove(entry(3));
        assertViolation("which the log does not have there");
        log.add(entry(3));
        rows.remove(entry(3));
        assertViolation("lacks r3");
    }

    @Test
    void aGapNeedsACause() {
        rows.remove(entry(1));
        gaps.add(new TableContent.Gap(0, 2));
        assertViolation("a gap that nothing explains");
        assertThat(violations(FIRST_EXPIRED)).isEmpty();
        assertThat(violations(new Excuse(Excuse.Kind.CHOSEN_RECOVERY, "orders", 2_000)))
                .isEmpty();
        assertViolation("a gap that nothing explains", new Excuse(Excuse.Kind.CHOSEN_RECOVERY, "visits", 2_000));
    }

    @Test
    void aTableBeginsLateOnlyAfterAnExpiry() {
        rows.remove(entry(1));
        firstOffset = 2;
        assertViolation("a gap that nothing explains");
        assertThat(violations(FIRST_EXPIRED)).isEmpty();
    }

    @Test
    void retentionRemovesNoRow() {
        log.remove(entry(1));
        assertThat(violations(FIRST_EXPIRED)).isEmpty();
        rows.remove(entry(1));
        assertViolation("names no gap", FIRST_EXPIRED);
        assertThat(violations(FIRST_EXPIRED, new Fact.MetadataAtRisk(2_000))).isEmpty();
    }

    @Test
    void theTableOfARecreatedTopicHasNoRowOfTheDeletedOne() {
        Excuse deleted = new Excuse(Excuse.Kind.DELETED, "orders", 1_000);
        log.remove(entry(1));
        assertViolation("which the log does not have there", deleted);
        rows.remove(entry(1));
        assertThat(violations(deleted)).isEmpty();
    }

    @Test
    void aRecoveryExcusesTransactionsButNoOtherRecordOfTheLog() {
        Excuse recovery = new Excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 9_000);
        rows.remove(entry(3));
        assertThat(violations(recovery)).isEmpty();
        rows.set(1, entry(4, 1));
        assertThat(violations(recovery)).hasSize(2).last().asString().contains("lacks r4");
    }

    @Test
    void anOldDiskExcusesOnlyLaterRecords() {
        facts.add(new Excuse(Excuse.Kind.OUTDATED_DISK, Excuse.ALL_TOPICS, Long.MAX_VALUE));
        facts.add(new Fact.LossExpected(2_000));
        rows.set(2, entry(4, 3));
        assertThat(violations()).isEmpty();
        rows.remove(entry(1));
        assertViolation("lacks r1");
    }

    /** Makes the records 1, 3 and 4 changes of one key. */
    private void changeOneKey(Write.Kind last) {
        keepsLatest = true;
        facts.replaceAll(fact -> fact instanceof Write write && !write.isAborted()
                ? new Write(
                        write.number(),
                        new Write.Content(write.number() == 4 ? last : Write.Kind.ROW, "orders", "row"),
                        write.origin(),
                        0,
                        write.offset(),
                        write.outcome(),
                        write.sentMs(),
                        write.changedMs())
                : fact);
        rows.clear();
    }

    @Test
    void aKeyHasTheRowOfItsLastRecord() {
        changeOneKey(Write.Kind.ROW);
        assertViolation("lacks row");
        rows.add(entry(4));
        assertThat(violations()).isEmpty();
        rows.add(entry(3));
        assertViolation("has replaced");
    }

    @Test
    void aDeletedKeyHasNoRowAlsoWhenItsTombstoneIsGone() {
        changeOneKey(Write.Kind.TOMBSTONE);
        assertThat(violations()).isEmpty();
        rows.add(entry(3));
        assertViolation("has replaced");
        log.clear();
        assertViolation("which the log does not have there");
    }
}
