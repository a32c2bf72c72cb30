package io.barnabas.cli.top;

import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.admin.report.StorageReport.Totals;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The line of {@code barnabas status} that gives the size, the lag and the requests of the remote storage. */
final class StorageSummary {

    private StorageSummary() {}

    static String of(Verdict.Storage storage, Instant now) {
        return "Remote storage " + storage.url() + ": " + contents(storage.totals()) + backup(storage, now) + "; "
                + requests(storage);
    }

    private static String contents(Totals totals) {
        if (totals.partitions() == 0) {
            return "no tiered partitions online";
        }
        String sizes = Counts.of(totals.partitions(), "partition") + ", "
                + (totals.unknown() > 0 ? "at least " : "") + Sizes.inWords(totals.remoteBytes()) + " uploaded, "
                + Sizes.inWords(totals.localBytes()) + " on their leaders' disks, ";
        if (totals.unknown() > 0) {
            return sizes + Counts.of(totals.unknown(), "manifest") + " not read yet";
        }
        return sizes
                + (totals.lagMs() == 0
                        ? "no upload lag"
                        : "upload lag " + Sizes.inWords(totals.pendingBytes()) + " and "
                                + Durations.inWords(Duration.ofSeconds(Math.ceilDiv(totals.lagMs(), 1_000))));
    }

    private static String backup(Verdict.Storage storage, Instant now) {
        return Optional.ofNullable(storage.backupMs())
                .map(atMs -> atMs == 0
                        ? "; the current quorum leader has not backed up the metadata yet"
                        : "; metadata backed up "
                                + Durations.inWords(Duration.ofMillis(Math.max(0, now.toEpochMilli() - atMs))) + " ago")
                .orElse("");
    }

    private static String requests(Verdict.Storage storage) {
        long failures = storage.requests().values().stream()
                .mapToLong(Requests::failures)
                .sum();
        return Stream.of(Method.values())
                        .map(method -> storage.requests()
                                        .getOrDefault(method, Requests.NONE)
                                        .count() + " " + method)
                        .collect(Collectors.joining(", "))
                + " since the nodes started" + (failures == 0 ? "" : ", of which " + failures + " failed");
    }
}
