package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The numbered steps of one section of the manual. A test takes them in order and states how each begins, so it fails
 * when a step is added, removed or moved, and it runs the commands that the page currently shows.
 */
final class Procedure {

    private static final String COMMAND_IN_STEP = " ".repeat(7);
    private static final String FENCE_IN_STEP = " ".repeat(3) + "```";
    private static final String COMMAND = " ".repeat(4);

    private final Deque<Step> steps = new ArrayDeque<>();
    private final List<String> otherCommands = new ArrayList<>();

    private boolean isInOutput;

    /** @param output the lines of the step's fenced blocks, which show what its commands print */
    record Step(String firstLine, List<String> commands, List<String> output) {}

    private Procedure() {}

    /** Reads a section of a page in {@code docs}. Tests run in their module's directory. */
    static Procedure of(String page, String heading) throws IOException {
        Procedure procedure = new Procedure();
        Files.readAllLines(Path.of("../docs", page)).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .forEach(procedure::read);
        assertThat(procedure.steps).as("steps of '%s' in %s", heading, page).isNotEmpty();
        return procedure;
    }

    private void read(String line) {
        String number = (steps.size() + 1) + ". ";
        if (line.startsWith(FENCE_IN_STEP)) {
            isInOutput = !isInOutput;
        } else if (isInOutput) {
            steps.getLast().output().add(line.strip());
        } else if (line.startsWith(number)) {
            steps.add(new Step(line.substring(number.length()), new ArrayList<>(), new ArrayList<>()));
        } else if (line.startsWith(COMMAND_IN_STEP)) {
            steps.getLast().commands().add(line.strip());
        } else if (line.startsWith(COMMAND)) {
            otherCommands.add(line.strip());
        }
    }

    /** Takes the next step, and returns its commands. */
    List<String> commands(String beginning) {
        List<String> commands = step(beginning).commands();
        assertThat(commands).as("commands of '%s'", beginning).isNotEmpty();
        return commands;
    }

    /** Takes the next step, which has no commands: the test performs it directly. */
    void byHand(String beginning) {
        assertThat(step(beginning).commands()).as("commands of '%s'", beginning).isEmpty();
    }

    /** Takes the next step. */
    Step step(String beginning) {
        Step step = steps.remove();
        assertThat(step.firstLine()).startsWith(beginning);
        return step;
    }

    /** Returns the commands that the section shows outside of its steps. */
    List<String> otherCommands() {
        return otherCommands;
    }

    /** Fails when a step was left out. */
    void end() {
        assertThat(steps).isEmpty();
    }
}
