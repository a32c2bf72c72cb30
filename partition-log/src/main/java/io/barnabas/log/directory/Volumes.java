package io.barnabas.log.directory;

import io.barnabas.log.HangGuard;
import io.barnabas.log.TopicSize;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.VolumeSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the volumes of a node's log directories, and gives each directory its {@link VolumeSpace}. For one thread. */
public final class Volumes {

    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);
    private static final int TOPICS_NAMED = 3;

    /** Adding up the replicas takes time, which is spent only below this share of free space. */
    private static final int COUNTED_SHARE = 3;

    private final LogDirectories directories;
    private final HangGuard guard = new HangGuard("log-space");
    private final Function<List<LogDirectory>, Map<String, Long>> topicSizes;
    private final Map<Object, Usage> usages = new HashMap<>();
    private final Map<LogDirectory, SpaceStage> logged = new HashMap<>();

    private record Usage(long logBytes, List<TopicSize> largest) {
        static final Usage NOT_COUNTED = new Usage(0, List.of());
    }

    /** @param topicSizes returns the bytes of each topic in some directories */
    public Volumes(LogDirectories directories, Function<List<LogDirectory>, Map<String, Long>> topicSizes) {
        this.directories = directories;
        this.topicSizes = topicSizes;
    }

    /** Lets the next measurement add up the sizes of the replicas again. */
    public void recount() {
        usages.clear();
    }

    /**
     * Measures all volumes, and returns the least free space of any.
     *
     * @param configuredReserve {@code log.disk.reserve.bytes}
     */
    public long measure(long configuredReserve) {
        Map<Object, VolumeSize> sizes = new HashMap<>();
        Map<Object, List<LogDirectory>> byVolume = new LinkedHashMap<>();
        for (LogDirectory directory : directories.online()) {
            VolumeSize size = directory.volume();
            sizes.put(size.id(), size);
            byVolume.computeIfAbsent(size.id(), id -> new ArrayList<>()).add(directory);
        }
        sizes.values().forEach(size -> update(size, byVolume.getOrDefault(size.id(), List.of()), configuredReserve));
        return sizes.values().stream()
                .mapToLong(VolumeSize::usableBytes)
                .filter(usable -> usable >= 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void update(VolumeSize size, List<LogDirectory> sharing, long configuredReserve) {
        List<ReserveFile> files = sharing.stream()
                .flatMap(directory -> directory.reserveOn(size).stream())
                .toList();
        long free =
                size.usableBytes() + files.stream().mapToLong(ReserveFile::size).sum();
        SpaceStage before = sharing.getFirst().space().stage();
        Usage usage =
                before != SpaceStage.AMPLE || free < Math.max(size.totalBytes() / COUNTED_SHARE, configuredReserve)
                        ? usages.computeIfAbsent(size.id(), id -> count(sharing))
                        : Usage.NOT_COUNTED;
        SpaceLimits limits = SpaceLimits.of(size.totalBytes(), configuredReserve, usage.logBytes());
        // The test file must not take the last bytes of a disk from the metadata.
        SpaceStage ofFiles = limits.stage(SpaceStage.AMPLE, free).isFull()
                ? SpaceStage.AMPLE
                : Collections.max(sharing.stream().map(this::measureRoom).toList());
        VolumeSpace space = new VolumeSpace(
                limits, before, free, ofFiles, sharing.getFirst().room().inodes(), usage.largest());
        space.takeNewReplicas(
                sharing.stream().mapToLong(LogDirectory::replicasAwaitingFiles).sum());
        SpaceStage stage = space.stage();
        for (LogDirectory directory : sharing) {
            directory.space(space);
            if (stage != logged.getOrDefault(directory, SpaceStage.AMPLE)) {
                logged.put(directory, stage);
                log(directory, stage, size);
            }
        }
        if (size.totalBytes() > 0) {
            files.forEach(file -> guard.run(
                    file,
                    () -> sharing.stream().anyMatch(LogDirectory::isHung),
                    () -> file.adjust(limits.reserveBytes() / files.size(), size.usableBytes(), stage)));
        }
    }

    private SpaceStage measureRoom(LogDirectory directory) {
        guard.run(directory, directory::isHung, directory.room()::measure);
        return directory.room().stage();
    }

    private Usage count(List<LogDirectory> sharing) {
        List<TopicSize> topics = topicSizes.apply(sharing).entrySet().stream()
                .map(topic -> new TopicSize(topic.getKey(), topic.getValue()))
                .filter(topic -> topic.bytes() > 0)
                .sorted(Comparator.comparingLong(TopicSize::bytes).reversed())
                .toList();
        return new Usage(
                topics.stream().mapToLong(TopicSize::bytes).sum(),
                topics.stream().limit(TOPICS_NAMED).toList());
    }

    private static void log(LogDirectory directory, SpaceStage stage, VolumeSize size) {
        String state = switch (stage) {
            case AMPLE -> "has enough free space again";
            case LOW -> "is nearly full, but still accepts writes";
            case FULL -> "is full: writes are rejected until space is freed. Run 'barnabas status' for advice";
            case EXHAUSTED -> "is full, and half of its reserve is used: replication to its followers is paused too";
        };
        (stage == SpaceStage.AMPLE ? LOG.atInfo() : LOG.atWarn())
                .log(
                        "the disk of {}, with {} of {} MB free{}, {}",
                        directory,
                        size.usableBytes() >> 20,
                        size.totalBytes() >> 20,
                        directory.space().lacksFiles() ? " but few free inodes or an exhausted quota" : "",
                        state);
    }
}
