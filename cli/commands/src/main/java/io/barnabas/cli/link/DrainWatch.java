package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.DrainOrder;
import io.barnabas.net.admin.message.link.DrainProgress;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.common.text.Controls;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Has the cluster drain a link, and shows the progress. The drain goes on only while this asks for it. */
record DrainWatch(AdminApiClient client, String link, Progress progress) {

    /** @param compareLast the number of offsets at the end of each partition that are compared; null for all */
    FailoverReport run(Duration timeout, @Nullable Long compareLast, boolean isDryRun) {
        UUID id = UUID.randomUUID();
        long startNs = System.nanoTime();
        Set<String> printed = new HashSet<>();
        for (boolean hasBegun = false; ; hasBegun = true) {
            long leftMs = timeout.toMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            DrainProgress state = ask(new DrainOrder(id, leftMs, compareLast, isDryRun), hasBegun);
            state.lines().stream().filter(printed::add).map(Controls::shown).forEach(progress.out()::println);
            progress.out().flush();
            if (state.report() != null) {
                return state.report();
            }
            if (state.failure() != null) {
                throw new CommandFailedException(state.failure());
            }
            DrainProgress.Measure work = state.work();
            if (work == null) {
                progress.close();
            } else {
                progress.show(work.activity(), Work.ofOffsets(work.offsets(), work.totalOffsets(), work.bytes()));
            }
        }
    }

    private DrainProgress ask(DrainOrder order, boolean hasBegun) {
        try {
            DrainProgress known = hasBegun
                    ? client.ask(AdminApis.LINK_DRAIN_PROGRESS, LinkRequest.of(link, order.id()))
                            .progress()
                    : null;
            return known != null ? known : client.ask(AdminApis.LINK_DRAIN, LinkRequest.of(link, order));
        } catch (CommandFailedException e) {
            if (!hasBegun || e.isCausedBy(AdminException.class)) {
                throw e;
            }
            throw new CommandFailedException(
                    Failures.line(e)
                            + ". Unless the link has failed over, this cluster makes the source's topics writable"
                            + " again as soon as it can; run the command again",
                    e.getCause());
        }
    }
}
