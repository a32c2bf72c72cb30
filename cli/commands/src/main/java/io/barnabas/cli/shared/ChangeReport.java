package io.barnabas.cli.shared;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --output} of a command that destroys data and has only sentences to print. */
public final class ChangeReport {

    /**
     * The JSON document.
     *
     * @param losses null when they were not determined, as in a real run without a question
     */
    public record Document(String result, @Nullable List<String> losses, List<String> errors) {}

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private Output output;

    /** Returns the stream for the command's sentences; see {@link Output#messages}. */
    public PrintWriter messages() {
        return Output.messages(command);
    }

    /** Runs the command's work. With JSON output it then prints the outcome, also that of a failure. */
    public void run(Confirmation confirmation, Runnable work) {
        try {
            work.run();
        } catch (ParameterException e) {
            throw e;
        } catch (RuntimeException e) {
            print(confirmation.isDryRun() ? "refused" : "failed", confirmation, errors(e));
            throw e;
        }
        print(confirmation.isDryRun() ? "planned" : "applied", confirmation, List.of());
    }

    private void print(String result, Confirmation confirmation, List<String> errors) {
        if (output.isJson()) {
            Output.json(command.commandLine().getOut(), new Document(result, confirmation.shownLosses(), errors));
        }
    }

    /** Returns the failure of each target that {@link Outcomes} has attached, or else the failure itself. */
    private static List<String> errors(RuntimeException failure) {
        List<String> ofTargets = Stream.of(failure.getSuppressed())
                .filter(CommandFailedException.class::isInstance)
                .map(Failures::line)
                .toList();
        return ofTargets.isEmpty() ? List.of(Failures.line(failure)) : ofTargets;
    }
}
