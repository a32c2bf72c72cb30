package io.barnabas.chaos.run;

import io.barnabas.cli.shared.ClientSettings;
import java.time.Duration;

/**
 * Runs the commands {@code barnabas link} for the link between two clusters. The caller decides what a failure means. Options
 * begin with a space. For any thread.
 *
 * @param standby the cluster that has the link, and is the primary after a failover
 */
public record LinkOperator(Site source, Site standby) {
    /** The user with which the standby reads a secure source. */
    public static final String USER = "link";

    /** The user with which the former source reads the new primary, after a reverse. */
    public static final String REVERSED_USER = "reversed-link";

    private static final String LINK = "standby";

    /** The command that accepts the records that the source has deleted before they were copied. */
    public static final String CLEAR_GAPS = "link clear-gaps " + LINK;

    /** Returns the operator of the link that {@link #reverse} creates. */
    public LinkOperator reversed() {
        return new LinkOperator(standby, source);
    }

    public Terminal.Result create(String options, Terminal.Wait wait) throws InterruptedException {
        return run(
                "link create " + LINK + " --from " + source.cluster().bootstrap() + options
                        + source.terminal().loginOption("--source-config", USER),
                wait);
    }

    /** The exit code is 1 if the link is behind. */
    public Terminal.Result status(String options, Terminal.Wait wait) throws InterruptedException {
        return run("link status " + LINK + options, wait);
    }

    public Terminal.Result clearGaps(Terminal.Wait wait) throws InterruptedException {
        return run(CLEAR_GAPS, wait);
    }

    /** Fails over at once. The output is JSON. */
    public Terminal.Result failOver(Terminal.Wait wait) throws InterruptedException {
        return run("link failover " + LINK + " --yes --output json", wait);
    }

    /** Fails over when the standby has all records. The output is JSON. */
    public Terminal.Result drain(Duration timeout, Terminal.Wait wait) throws InterruptedException {
        return run("link failover " + LINK + " --drain --timeout " + timeout.toSeconds() + "s --output json", wait);
    }

    /** After a failover, makes the former source follow the new primary. */
    public Terminal.Result reverse(String options, Terminal.Wait wait) throws InterruptedException {
        return run(
                "link reverse " + LINK + " --yes" + options
                        + source.terminal().loginOption("--old-config", ClientSettings.ADMIN)
                        + standby.terminal().loginOption("--source-config", REVERSED_USER),
                wait);
    }

    private Terminal.Result run(String command, Terminal.Wait wait) throws InterruptedException {
        return standby.terminal().run(command, wait);
    }
}
