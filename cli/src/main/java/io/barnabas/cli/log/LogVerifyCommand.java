package io.barnabas.cli.log;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.node.data.OfflineLogs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a log's files. */
@Command(
        name = "verify",
        description = {
            "Check every CRC, offset, epoch, size, name, index entry and snapshot, and say what is wrong.",
            "After a crash the journal is checked too, and what it restores is no damage. Nothing is changed.",
            "While a node has the files open, its index entries, journal and recovery points are left out.",
            "Exit code 0 when the files are well, 1 when something is damaged, 2 when wrongly called."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas log verify /var/lib/barnabas",
            "  barnabas log verify /var/lib/barnabas/partitions/0c4e2b7a-55c4-4ad1-9a44-d3f600000000"
        })
final class LogVerifyCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "DIR",
            description = "A directory of segments, a partition's directory, one of log.dirs, or one segment file.")
    private Path path;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Set<OfflineLogs.Fault> told = new HashSet<>();
        try {
            OfflineLogs.Verdict verdict = OfflineLogs.at(path).verify(fault -> {
                // A fault of a whole directory is found again with each partition.
                if (told.add(fault)) {
                    out.println(line(fault));
                }
            });
            out.println(summary(verdict));
            verdict.unchecked().ifPresent(what -> out.println("not checked: " + what));
            return verdict.damages() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private static String line(OfflineLogs.Fault fault) {
        StringBuilder line = new StringBuilder(fault.severity()).append(": ").append(fault.file());
        if (fault.position() >= 0) {
            line.append(" byte ").append(fault.position());
        }
        if (fault.offset() >= 0) {
            line.append(" offset ").append(fault.offset());
        }
        return line.append(": ").append(fault.fault()).toString();
    }

    private static String summary(OfflineLogs.Verdict verdict) {
        String looked = "%s partitions, %s segments, %s batches, %s bytes, index entries of %s partitions: "
                .formatted(
                        verdict.replicas(),
                        verdict.segments(),
                        verdict.batches(),
                        verdict.bytes(),
                        verdict.indexesRead());
        String journaled = verdict.journaledBatches() == 0
                ? ""
                : "; " + verdict.journaledBatches() + " more batches are only in the journal";
        return looked + (verdict.damages() == 0 ? "no damage" : verdict.damages() + " damaged places") + journaled;
    }
}
