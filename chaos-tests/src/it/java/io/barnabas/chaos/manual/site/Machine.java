package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** One machine of a {@link Site}. Tests use it to prepare what a page assumes, and to check what the page has achieved. */
public final class Machine {

    public static final String SETTINGS = "/etc/barnabas/node.properties";

    private static final String START_NODE = "barnabas node start --config " + SETTINGS;

    private final Site site;
    private final String name;
    private final List<Job> background = new ArrayList<>();

    Machine(Site site, String name) {
        this.site = site;
        this.name = name;
    }

    /** Runs a bash script, which must succeed, and returns its output. */
    public String run(String script) {
        Job job = start(script, "");
        assertThat(job.exitCode()).as("the exit code of %s", job).isZero();
        return job.output();
    }

    /** Repeats a script until it succeeds, and returns its last output. */
    public String await(String script) {
        List<String> output = new ArrayList<>();
        Site.await().untilAsserted(() -> output.add(run(script)));
        return output.getLast();
    }

    /** Starts a script that runs until it is stopped or the test ends. */
    public Job inBackground(String script) {
        Job job = start(script, "");
        background.add(job);
        return job;
    }

    /** Writes a file, and creates its directory. */
    public void write(String path, String content) {
        Job job = start("mkdir -p \"$(dirname '" + path + "')\"; cat >'" + path + "'", content);
        assertThat(job.exitCode()).as("the exit code of %s", job).isZero();
    }

    /** Starts the machine's node, and does not wait until it serves. */
    public Job startNode() {
        return inBackground(START_NODE);
    }

    /** Stops the machine's node, and everything else that runs in its background, with SIGTERM. */
    public void stop() {
        background.forEach(Job::stop);
        background.clear();
    }

    /** Kills the machine's node, and everything else that runs in its background, with SIGKILL. */
    public void kill() {
        background.forEach(Job::kill);
        background.clear();
    }

    Job start(String script, String input) {
        return site.start(name, script, input);
    }
}
