package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.AuditEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditRowsTest {

    private static final long ROOM = 16_000;

    @TempDir
    Path directory;

    private final GroupStore store = new GroupStore();

    @BeforeEach
    void open() throws Exception {
        store.restore(directory.resolve("live"), Optional.empty());
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private static AuditEntry entry(long timeMs, AuditEntry.Kind kind, String user) {
        return new AuditEntry(timeMs, 7, timeMs, 1, kind, user, "10.0.0.7", "x".repeat(100), 1);
    }

    private List<AuditEntry> entries(long sinceMs, Optional<String> user) {
        List<AuditEntry> entries = new ArrayList<>();
        store.scanAudit(sinceMs, user, entries::add);
        return entries;
    }

    @Test
    void floodsOfChangesAndRejectionsPushOutNothingOfAnotherUser() throws Exception {
        AuditEntry annas = entry(1, AuditEntry.Kind.CHANGE, "User:anna");
        store.audit(List.of(annas), ROOM);
        for (long time = 2; time < 1_000; time += 2) {
            store.audit(
                    List.of(
                            entry(time, AuditEntry.Kind.CHANGE, "User:ben"),
                            entry(time + 1, AuditEntry.Kind.REJECTION, "User:anna")),
                    ROOM);
        }

        assertThat(entries(0, Optional.empty()))
                .contains(annas, entry(998, AuditEntry.Kind.CHANGE, "User:ben"))
                .hasSizeBetween(100, 160);
        assertThat(store.scanAudit(0, Optional.of("User:anna"), _ -> {}).changesMs())
                .isZero();
        AuditRows.Dropped dropped = store.scanAudit(0, Optional.of("User:ben"), _ -> {});
        assertThat(entries(0, Optional.of("User:ben")).getFirst().timeMs()).isEqualTo(dropped.changesMs() + 2);
        assertThat(dropped.rejectionsMs()).isPositive();
    }

    @Test
    void aRepeatedProposalAddsNothingAndGapsAreInEveryAnswer() throws Exception {
        AuditEntry change = entry(5, AuditEntry.Kind.CHANGE, "User:anna");
        AuditEntry gap = entry(6, AuditEntry.Kind.GAP, "");
        for (int i = 0; i < 300; i++) {
            store.audit(List.of(change, gap), ROOM);
        }
        store.checkpoint(directory.resolve("checkpoint"));
        store.restore(directory.resolve("live"), Optional.of(directory.resolve("checkpoint")));

        assertThat(entries(5, Optional.of("User:anna"))).containsExactly(change, gap);
        assertThat(entries(0, Optional.of("User:ben"))).containsExactly(gap);
        assertThat(entries(6, Optional.empty())).containsExactly(gap);
    }
}
