package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A block of commands that a test is about to run. Unless the test says otherwise, the commands must succeed at the first
 * attempt and print what the page shows. If they run on several machines, the page shows the output of the first.
 */
public final class Commands {

    private final Site site;
    private final Block block;

    private String script;
    private String input = "";
    private int exitCode;
    private boolean isRepeated;
    private ShownOutput shown;

    Commands(Site site, Block block) {
        this.site = site;
        this.block = block;
        this.script = block.text();
        this.shown = block.output();
    }

    /** Expects this exit code. The block ends with the first command that fails. */
    public Commands exits(int code) {
        exitCode = code;
        return this;
    }

    /** Answers the questions of the commands with these lines. */
    public Commands typing(String... lines) {
        input = String.join("\n", lines) + "\n";
        return this;
    }

    /** Repeats the commands until their result is the expected one, where the page tells the reader to wait. */
    public Commands repeated() {
        isRepeated = true;
        return this;
    }

    /** Lets the numbers differ that these fragments of the page's output mark with {@code #}. */
    public Commands varying(String... fragments) {
        for (String fragment : fragments) {
            shown = shown.varying(fragment);
        }
        return this;
    }

    /** Replaces a text that the page tells the reader to replace, such as an id that an earlier step has printed. */
    public Commands replacing(String example, String actual) {
        assertThat(script).as("the commands at %s", block.place()).contains(example);
        script = script.replace(example, actual);
        return this;
    }

    /** Runs the commands on each machine in turn, and returns the output of the first. */
    public String on(String... machines) {
        List<String> outputs = new ArrayList<>();
        for (String machine : machines) {
            Runnable attempt = () -> {
                Job job = site.machine(machine).start(script, input);
                assertThat(job.exitCode())
                        .as("the exit code at %s of %s", block.place(), job)
                        .isEqualTo(exitCode);
                if (outputs.isEmpty()) {
                    assertShown(job);
                }
                outputs.add(job.output());
            };
            if (isRepeated) {
                Site.await().untilAsserted(attempt::run);
            } else {
                attempt.run();
            }
        }
        return outputs.getFirst();
    }

    /** Starts commands that keep running on each machine, and waits until the first has printed what the page shows. */
    public Job inBackgroundOn(String... machines) {
        // Without output to wait for, commands that fail at once could still be running when they are checked.
        assertThat(block.output().text())
                .as("the output that %s shows", block.place())
                .isNotBlank();
        List<Job> jobs = Stream.of(machines)
                .map(machine -> site.machine(machine).inBackground(script))
                .toList();
        Job first = jobs.getFirst();
        Site.await().untilAsserted(() -> {
            if (first.isRunning()) {
                assertShown(first);
            }
        });
        assertThat(jobs).as("the commands at %s", block.place()).allMatch(Job::isRunning, "still running");
        return first;
    }

    /** Leaves out commands that cannot run on these machines, such as those of systemd or of a package manager. */
    public void skip(String reason) {
        System.out.println("skipped " + block.place() + ": " + reason);
    }

    private void assertShown(Job job) {
        assertThat(shown.missingFrom(job.output()))
                .as("a line that %s shows, but that is not in the output of %s", block.place(), job)
                .isEmpty();
    }
}
