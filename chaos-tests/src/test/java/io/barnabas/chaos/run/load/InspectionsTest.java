package io.barnabas.chaos.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.Judgement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectionsTest {

    @TempDir
    Path directory;

    @Test
    void anInternalErrorBeforeTheLastStartFailsTheRun() throws IOException {
        Path log = Files.writeString(directory.resolve("output"), "ERROR the disk is full\n");
        Files.write(log, new byte[] {(byte) 0xc3}, StandardOpenOption.APPEND);
        assertThat(Judgement.of(Inspections.internalErrors(List.of(log))).passed())
                .isTrue();

        Files.writeString(log, "ERROR Internal error in a lane\nINFO node 1 serves\n", StandardOpenOption.APPEND);
        assertThat(Judgement.of(Inspections.internalErrors(List.of(log))).violations())
                .singleElement()
                .asString()
                .contains(log.toString(), "a lane");
    }

    @Test
    void aMissingLogDoesNotPass() {
        assertThat(Judgement.of(Inspections.internalErrors(List.of(directory.resolve("none"))))
                        .passed())
                .isFalse();
    }

    @Test
    void aReportedDifferenceCountsEvenIfItWasWithdrawn() throws IOException {
        Path log = Files.writeString(
                directory.resolve("output"), "INFO orders:0: the comparison of the replicas will be repeated\n");
        assertThat(Inspections.falseAlarms(List.of(log)).broken()).isZero();

        Files.writeString(
                log, "WARN the replicas of orders:0 differ: a key\nINFO the replicas of orders:0 no longer differ\n");
        assertThat(Inspections.falseAlarms(List.of(log)).violations())
                .singleElement()
                .asString()
                .contains("orders:0 differ: a key");
    }
}
