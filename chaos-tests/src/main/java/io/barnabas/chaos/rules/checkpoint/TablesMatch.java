package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.TableContent;
import io.barnabas.chaos.rules.history.Write;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the rows of tables with the records that were sent, and with the last reading of the primary. Other checkers judge
 * that reading, so a table need not have a record that a deletion, a recovery or a failover has taken from the log. Retention
 * removes no row.
 */
public final class TablesMatch extends FactChecker {
    public TablesMatch() {
        super("a table catches up, and has one row for each committed record or each key, and no other row");
    }

    @Override
    public void check(Facts facts) {
        for (TableContent table : facts.all(TableContent.class)) {
            require(table.problem().isEmpty(), () -> "the table of " + table.topic() + " " + table.problem());
            facts.log(LogContent.Role.PRIMARY).ifPresent(log -> {
                table.partitions().forEach(partition -> new Comparison(facts, log, table, partition).run());
                findings.measured("the table of " + table.topic() + " has "
                        + table.partitions().stream()
                                .mapToLong(partition -> partition.rows().size())
                                .sum()
                        + " rows and "
                        + table.partitions().stream()
                                .mapToLong(partition -> partition.gaps().size())
                                .sum()
                        + " gaps");
            });
        }
    }

    /** The comparison of one partition. The maps have the numbers of records by their offsets. */
    private final class Comparison {
        private final Facts facts;
        private final LogContent log;
        private final TopicPartition partition;
        private final TableContent.Partition table;
        private final Set<Excuse.Kind> topicExcuses;
        private final boolean keepsLatest;
        private final Map<Long, Long> logged = new HashMap<>();
        private final Map<Long, Long> rows = new HashMap<>();

        /** In mode latest, the offset of each key's last record. */
        private final Map<String, Long> lastOffsets = new HashMap<>();

        Comparison(Facts facts, LogContent log, TableContent content, TableContent.Partition table) {
            String topic = content.topic();
            this.facts = facts;
            this.log = log;
            this.partition = new TopicPartition(topic, table.number());
            this.table = table;
            this.topicExcuses = facts.excuses(topic, 0);
            log.entries(partition).forEach(entry -> logged.put(entry.offset(), entry.number()));
            if (content.keepsLatest()) {
                logged.forEach((offset, number) -> facts.write(number)
                        .filter(write -> !write.isAborted())
                        .ifPresent(write -> lastOffsets.merge(write.key(), offset, Math::max)));
            }
            this.keepsLatest = content.keepsLatest();
        }

        void run() {
            for (int i = 0; i < table.rows().size(); i++) {
                long offset = table.rows().offset(i);
                Optional<String> error = rowError(offset, table.rows().value(i));
                require(error.isEmpty(), () -> at(offset) + error.orElseThrow());
                rows.put(offset, table.rows().value(i));
            }
            logged.forEach((offset, number) ->
                    facts.write(number).filter(this::isCertain).ifPresent(write -> requireRow(write, offset)));
            // A standby may never have received a record that has expired.
            boolean isOneLog = facts.first(Fact.MetadataAtRisk.class).isEmpty();
            for (Write write : facts.writes()) {
                if (isOneLog
                        && write.hasOffset()
                        && write.topicPartition().equals(partition)
                        && !logged.containsKey(write.offset())
                        && isCertain(write)
                        && !write.isRow()
                        && facts.excuses(write).equals(Set.of(Excuse.Kind.EXPIRED))) {
                    requireRow(write, write.offset());
                }
            }
        }

        private Optional<String> rowError(long offset, long number) {
            Write write = facts.write(number)
                    .filter(sent -> sent.topic().equals(partition.topic()))
                    .orElse(null);
            if (rows.containsKey(offset)) {
                return Optional.of("has two rows");
            } else if (write == null) {
                return Optional.of("has a row that nobody has sent to the topic");
            } else if (write.isAborted() && log.isCommitted()) {
                return Optional.of("has the aborted record " + write);
            } else if (keepsLatest && write.is(Write.Kind.TOMBSTONE)) {
                return Optional.of("has a row for " + write);
            }
            long last = lastOffsets.getOrDefault(write.key(), offset);
            if (last > offset && last < table.nextOffset() && !table.omits(last) && log.isCommitted()) {
                return Optional.of("has " + write + ", which the record at offset " + last + " has replaced");
            }
            Long inLog = logged.get(offset);
            boolean agrees = inLog == null
                    ? offset >= log.ends().getOrDefault(partition, 0L) || mayHaveLeftLog(write)
                    : inLog == number || hasOutdatedDisk();
            return agrees ? Optional.empty() : Optional.of("has " + write + ", which the log does not have there");
        }

        private void requireRow(Write write, long offset) {
            // The table's problem reports that it ends too early.
            if (offset >= table.nextOffset()) {
                return;
            }
            if (keepsLatest
                    && (write.is(Write.Kind.TOMBSTONE) || lastOffsets.getOrDefault(write.key(), offset) > offset)) {
                return;
            }
            boolean isRow = rows.getOrDefault(offset, 0L) == write.number();
            require(
                    isRow || (table.omits(offset) && mayHaveLeftLog(write)),
                    () -> at(offset) + "lacks " + write
                            + (table.omits(offset) ? ", in a gap that nothing explains" : ", and names no gap"));
        }

        /** Whether a record is committed in every history of the partition that may have been uploaded. */
        private boolean isCertain(Write write) {
            if (log.isCommitted()) {
                // The last consumer also shows the outcome of a record whose producer has not learned it.
                return write.isCommitted() || (!write.isAborted() && logged.containsValue(write.number()));
            }
            // A recovery may have lost the commit of a transaction.
            return write.isCommitted()
                    && write.is(Write.Kind.PLAIN)
                    && write.origin().transaction() == 0
                    && (!hasOutdatedDisk() || isOnAllDisks(write));
        }

        private boolean isOnAllDisks(Write write) {
            return facts.all(Fact.LossExpected.class).stream().allMatch(loss -> write.changedMs() < loss.atMs())
                    && facts.all(Fact.Stored.class).stream()
                            .noneMatch(stored -> stored.reduced().contains(write.key()));
        }

        /** A replica on an old copy of its disk may use offsets again without being detected. */
        private boolean hasOutdatedDisk() {
            return topicExcuses.contains(Excuse.Kind.OUTDATED_DISK);
        }

        private boolean mayHaveLeftLog(Write write) {
            return facts.excuses(write).contains(Excuse.Kind.EXPIRED)
                    || topicExcuses.stream().anyMatch(Excuse.Kind::isDamage);
        }

        private String at(long offset) {
            return "at offset " + offset + " of " + partition + ", the table ";
        }
    }
}
