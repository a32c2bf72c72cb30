package io.barnabas.cli.bench;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;

/**
 * A user's shell command that acts on one node, whose id is in {@code $NODE}.
 *
 * @param option the option that gave the command, for messages
 */
public record NodeCommand(String option, String line) {

    public void run(int node) {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().put("NODE", Integer.toString(node));
        try {
            int code = command.start().waitFor();
            if (code != 0) {
                throw new CommandFailedException("the command of " + option + " failed with exit code " + code);
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot run the command of " + option + ": " + Failures.line(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }
}
