package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Section;
import io.barnabas.chaos.manual.site.ShownOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The numbered steps of one section of the manual. A test takes them in order and states how each begins, so it fails
 * when a step is added, removed or moved, and it runs the commands that the page currently shows.
 */
final class Procedure {

    private static final String FENCE = "```";

    private final Deque<Step> steps = new ArrayDeque<>();

    /** The language of the fenced block that is being read; empty outside of blocks. */
    private String language = "";

    /** @param output the lines of the step's {@code text} blocks, which show what its commands print */
    record Step(String firstLine, List<String> commands, List<String> output) {

        /** Fails unless a text has the lines that the step shows. */
        void assertShownIn(String printed) {
            assertThat(output).as("the output of '%s'", firstLine).isNotEmpty();
            assertThat(new ShownOutput(String.join("\n", output)).missingFrom(printed))
                    .as("a line that '%s' shows, but that is not in:%n%s", firstLine, printed)
                    .isEmpty();
        }
    }

    private Procedure() {}

    /** Reads a {@link Section} up to its first subsection. */
    static Procedure of(String section) throws IOException {
        Procedure procedure = new Procedure();
        Section.of(section).lines().stream()
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .forEach(procedure::read);
        assertThat(procedure.steps).as("steps of %s", section).isNotEmpty();
        return procedure;
    }

    private void read(String line) {
        String number = (steps.size() + 1) + ". ";
        if (line.strip().startsWith(FENCE)) {
            language = line.strip().substring(FENCE.length());
        } else if (language.equals("sh")) {
            if (!line.strip().startsWith("#")) {
                steps.getLast().commands().add(line.strip());
            }
        } else if (language.equals("text") && !steps.isEmpty()) {
            steps.getLast().output().add(line.strip());
        } else if (line.startsWith(number)) {
            steps.add(new Step(line.substring(number.length()), new ArrayList<>(), new ArrayList<>()));
        }
    }

    /** Takes the next step, which has commands. */
    Step step(String beginning) {
        Step step = next(beginning);
        assertThat(step.commands()).as("commands of '%s'", beginning).isNotEmpty();
        return step;
    }

    /** Takes the next step, which has no commands: the test performs it directly. */
    void byHand(String beginning) {
        assertThat(next(beginning).commands()).as("commands of '%s'", beginning).isEmpty();
    }

    private Step next(String beginning) {
        Step step = steps.remove();
        assertThat(step.firstLine()).startsWith(beginning);
        return step;
    }

    /** Fails when a step was left out. */
    void end() {
        assertThat(steps).isEmpty();
    }
}
