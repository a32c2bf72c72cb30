package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The output or log line by which a reader recognises a failure: the first block of a recovery page or section. */
public record Symptom(String page, ShownOutput shown) {

    private static final Pattern FIRST_BLOCK = Pattern.compile("```(\\w*)\n(.*?)```", Pattern.DOTALL);

    /** Reads the symptom of a page or a {@link Section}. */
    public static Symptom of(String page) throws IOException {
        Matcher block = FIRST_BLOCK.matcher(Section.of(page).text());
        assertThat(block.find() && block.group(1).equals("text"))
                .as("%s starts with a block of output", page)
                .isTrue();
        return new Symptom(page, new ShownOutput(block.group(2)));
    }

    /** Fails unless a text shows the symptom. Its numbers, such as offsets and counts, may differ. */
    public void assertIn(String printed) {
        assertThat(shown.asExample().missingFrom(printed))
                .as("a line of the symptom in %s that is not in:%n%s", page, printed)
                .isEmpty();
    }

    /** Repeats a script until its output shows the symptom, whatever its exit code. */
    public void awaitFrom(Machine machine, String script) {
        Site.await().untilAsserted(() -> assertIn(machine.run(script + " || true")));
    }
}
