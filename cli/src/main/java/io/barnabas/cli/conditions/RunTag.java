package io.barnabas.cli.conditions;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tag in the names of all resources that a run creates on its host, by which a later run finds those of a dead run.
 *
 * @param pid the process of the run
 * @param ordinal a number that is unique within that process
 */
public record RunTag(long pid, int ordinal) {

    private static final Pattern TEXT = Pattern.compile("(\\d+)x(\\d+)");
    private static final AtomicInteger LAST = new AtomicInteger();

    /** Returns a new tag of this process. */
    public static RunTag next() {
        return new RunTag(ProcessHandle.current().pid(), LAST.incrementAndGet());
    }

    /** Finds a tag anywhere in a name. */
    public static Optional<RunTag> in(String name) {
        Matcher matcher = TEXT.matcher(name);
        return matcher.find()
                ? Optional.of(new RunTag(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    /** Returns whether the process of the run has ended. */
    public boolean isDead() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty();
    }

    @Override
    public String toString() {
        return pid + "x" + ordinal;
    }
}
