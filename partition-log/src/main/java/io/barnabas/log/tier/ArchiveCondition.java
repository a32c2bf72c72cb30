package io.barnabas.log.tier;

import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStatus.Cause;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a partition's {@link Archiver} at one moment, and its description for operators.
 *
 * @param directory the partition's directory in the store
 * @param manifest empty until the leader has read it
 * @param damaged the live segments that have failed their checksums
 * @param lagMs the age of the oldest committed record that the store lacks
 */
record ArchiveCondition(
        LocalLog local,
        String directory,
        Optional<Manifest> manifest,
        List<RemoteSegment> damaged,
        Optional<ObjectChecks.Overlap> overlap,
        Failures failures,
        long lagMs,
        long uploadIntervalMs) {
    /** Uploads that are late by less than this are no trouble. */
    private static final long TOLERATED_LAG_MS = 10_000;

    /** Why each kind of work failed the last time; empty when it did not. */
    record Failures(Optional<String> step, Optional<String> sweep, Optional<String> compaction) {}

    record Trouble(Cause cause, String message) {}

    /** What keeps records from being uploaded; empty when nothing does. */
    Optional<Trouble> obstacle() {
        Offsets offsets = local.offsets();
        long end = manifest.map(Manifest::endOffset).orElse(-1L);
        // Records above the high watermark wait for replicas, not for the store.
        boolean isLate = lagMs - uploadIntervalMs > TOLERATED_LAG_MS && end < offsets.highWatermark();
        Optional<String> failed = failures.step();
        if (failed.isPresent()) {
            return Optional.of(new Trouble(Cause.STORE_FAILURE, failed.get()));
        } else if (!local.config().tiering().uploads()) {
            return Optional.of(new Trouble(Cause.PAUSED, "uploads are paused by remote.log.copy.disable"));
        } else if (isLate && end >= offsets.lastStableOffset()) {
            return Optional.of(new Trouble(
                    Cause.OPEN_TRANSACTION, "a transaction has been open since offset " + offsets.lastStableOffset()));
        }
        return isLate
                ? Optional.of(new Trouble(Cause.SLOW_UPLOADS, "uploads are behind the producers"))
                : Optional.empty();
    }

    private Optional<String> abandoned(Manifest manifest) {
        return manifest.abandoned().stream()
                .findFirst()
                .map(lost -> "the log was recovered without some records that had been uploaded; to restore them"
                        + " within storage.backup.retention.ms, run 'barnabas restore URL --topic " + topic() + " --as "
                        + topic() + "-before --until " + Instant.ofEpochMilli(lost.expiredMs() - 1)
                        + "' with storage.url as the URL");
    }

    /** @param readFailure why a consumer's last download failed, if it did */
    RemoteStatus status(long pendingBytes, Optional<String> refusal, Optional<String> readFailure) {
        List<RemoteSegment> live = manifest.map(Manifest::live).orElse(List.of());
        long end = manifest.map(Manifest::endOffset).orElse(-1L);
        Optional<String> refused = local.config().tiering().needsRepair()
                ? Optional.of(
                        local.name() + " was recovered, and becomes available when its records have been restored from"
                                + " remote storage"
                                + failures.step().map(cause -> "; " + cause).orElse(""))
                : refusal;
        Optional<Trouble> trouble = refused.map(
                        message -> new Trouble(obstacle().map(Trouble::cause).orElse(Cause.SLOW_UPLOADS), message))
                .or(() -> trouble(readFailure));
        return new RemoteStatus(
                end,
                manifest.map(known -> known.segments().recordBytesFrom(known.startOffset()))
                        .orElse(0L),
                live.size(),
                pendingBytes,
                end >= local.maxCommittedOffset() ? 0 : lagMs,
                trouble.map(Trouble::cause).orElse(Cause.NONE),
                trouble.map(Trouble::message),
                manifest.isEmpty() ? failures.step() : readFailure,
                refused.isPresent());
    }

    /** The most urgent trouble: a pause or a delay of uploads must not hide that consumers are held up. */
    private Optional<Trouble> trouble(Optional<String> readFailure) {
        Optional<Trouble> obstacle = obstacle();
        return obstacle.filter(found -> found.cause() == Cause.STORE_FAILURE)
                .or(() -> manifest.flatMap(this::loss).map(message -> new Trouble(Cause.MISSING_SEGMENTS, message)))
                .or(() -> readFailure.map(message -> new Trouble(Cause.READ_FAILURE, message)))
                .or(() -> obstacle)
                .or(() -> failures.sweep().map(message -> new Trouble(Cause.STORE_FAILURE, message)))
                .or(() -> failures.compaction().map(message -> new Trouble(Cause.READ_FAILURE, message)))
                .or(() -> manifest.flatMap(this::abandoned)
                        .map(message -> new Trouble(Cause.ABANDONED_SEGMENTS, message)));
    }

    /** Describes the first records that the store has lost. It advises giving them up only if no disk has them. */
    private Optional<String> loss(Manifest manifest) {
        long localStart = local.offsets().localStartOffset();
        return manifest.holes().stream()
                .findFirst()
                .map(hole -> hole.from() < localStart
                        ? lost(new OffsetRange(hole.from(), Math.min(hole.to(), localStart)))
                        : RemoteReader.missing(hole) + ", and stay on the disks until they are uploaded again")
                .or(() -> damaged.stream()
                        .findFirst()
                        .map(first -> directory + first.name() + " is damaged"
                                + (first.fromOffset() < localStart
                                        ? ": replace it with an intact copy. "
                                                + trimAdvice(Math.min(first.toOffset(), localStart))
                                        : ", and is uploaded again")))
                .or(() -> overlap.map(found -> found.segment().foreignBatchProblem(found.offset())
                        + ": move the consumers to offset " + found.segment().toOffset() + ". "
                        + trimAdvice(found.segment().toOffset())));
    }

    private String lost(OffsetRange hole) {
        return RemoteReader.missing(hole) + ": restore their objects. " + trimAdvice(hole.to());
    }

    private String trimAdvice(long offset) {
        return "If that is impossible, 'barnabas partition trim " + topic() + ":" + local.partition() + " --before "
                + offset + "' deletes all records below that offset, including the intact records";
    }

    private String topic() {
        return local.name().substring(0, local.name().lastIndexOf('-'));
    }
}
