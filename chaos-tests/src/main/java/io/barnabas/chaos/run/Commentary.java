package io.barnabas.chaos.run;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Prints progress with the time since the start of the run, and collects the problems that an operator should know of.
 */
public final class Commentary {

    private final Consumer<String> tell;
    private final List<String> troubles;
    private final long beginNs;

    /**
     * Creates the commentary of a run that starts at {@code beginNs}.
     *
     * @param troubles the list to which {@link #note} adds
     */
    public Commentary(Consumer<String> tell, List<String> troubles, long beginNs) {
        this.tell = tell;
        this.troubles = troubles;
        this.beginNs = beginNs;
    }

    public void say(String line) {
        tell.accept(String.format(Locale.ROOT, "[%5.1f s] %s", (System.nanoTime() - beginNs) / 1e9, line));
    }

    public void note(List<String> found) {
        found.forEach(this::say);
        troubles.addAll(found);
    }
}
