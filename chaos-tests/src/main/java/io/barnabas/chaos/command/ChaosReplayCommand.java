package io.barnabas.chaos.command;

import io.barnabas.chaos.report.ReportPage;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks the journal of a run again. */
@Command(
        name = "replay",
        description = "Check the journal of a run again. The exit code is 1 if a guarantee was violated.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas chaos replay --journal chaos-runs/storm-42/journal.jsonl"})
public final class ChaosReplayCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Option(names = "--journal", paramLabel = "FILE", required = true, description = "The journal file of the run.")
    private Path journal;

    @Option(names = "--html", paramLabel = "FILE", description = "Also write an HTML report to this file.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException {
        if (!Files.isReadable(journal)) {
            throw new CommandFailedException("there is no journal " + journal);
        }
        Report report;
        try {
            report = Promises.examine(Journal.of(journal));
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(journal + " is not a valid journal of a chaos run: " + e.getMessage(), e);
        }
        PrintWriter out = output.messages();
        VerdictText.print(out, report);
        if (page != null) {
            ReportPage.write(
                    Journal.of(journal), report, "barnabas chaos replay --journal " + journal, page.toAbsolutePath());
        }
        out.println(VerdictText.line(report));
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), VerdictText.fields(report));
        }
        return report.passed() ? 0 : 1;
    }
}
