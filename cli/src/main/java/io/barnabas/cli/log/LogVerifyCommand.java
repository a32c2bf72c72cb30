package io.barnabas.cli.log;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.node.data.OfflineLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a log's files. */
@Command(
        name = "verify",
        description = {
            "Check log files for damage, including every CRC, offset, epoch, size, file name, index entry"
                    + " and snapshot.",
            "After a crash, the journal is checked too, and data that the journal can restore does not"
                    + " count as damage. The command changes nothing.",
            "While a node has the files open, the index entries, the journal and the recovery points are skipped.",
            "The exit code is 0 if the files are intact, 1 if something is damaged, and 2 for a usage error."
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

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "DIR",
            description = "A directory of segments, a partition's directory, one of log.dirs, or one segment file.")
    private Path path;

    @Override
    public Integer call() {
        Set<OfflineLogs.Fault> faults = new LinkedHashSet<>();
        OfflineLogs.Verdict verdict = verify(faults);
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), fields(verdict, faults));
        } else {
            output.messages().println(summary(verdict));
            verdict.unchecked().ifPresent(what -> output.messages().println("not checked: " + what));
        }
        return verdict.damages() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private OfflineLogs.Verdict verify(Set<OfflineLogs.Fault> faults) {
        try (Progress progress = new Progress(spec.commandLine())) {
            OfflineLogs logs = OfflineLogs.at(path);
            long total = logs.segmentBytes();
            return logs.verify(
                    fault -> {
                        // A fault of a whole directory is found again with each partition.
                        if (faults.add(fault) && !output.isJson()) {
                            progress.out().println(line(fault));
                        }
                    },
                    bytes -> progress.show("Verifying", Work.ofBytes(bytes, total)));
        } catch (IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private static Map<String, Object> fields(OfflineLogs.Verdict verdict, Collection<OfflineLogs.Fault> faults) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("partitions", verdict.replicas());
        fields.put("segments", verdict.segments());
        fields.put("batches", verdict.batches());
        fields.put("bytes", verdict.bytes());
        fields.put("indexedPartitions", verdict.indexesRead());
        fields.put("journaledBatches", verdict.journaledBatches());
        fields.put("damages", verdict.damages());
        fields.put("unchecked", verdict.unchecked().orElse(null));
        fields.put("findings", faults.stream().map(LogVerifyCommand::fields).toList());
        return fields;
    }

    private static Map<String, Object> fields(OfflineLogs.Fault fault) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("severity", fault.severity());
        fields.put("file", fault.file().toString());
        fields.put("position", fault.position() < 0 ? null : fault.position());
        fields.put("offset", fault.offset() < 0 ? null : fault.offset());
        fields.put("text", fault.fault());
        return fields;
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
