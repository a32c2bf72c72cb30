package io.barnabas.log.directory;

import io.barnabas.log.directory.ReplicaPlaces.Place;
import io.barnabas.log.rules.PlaceRecovery;
import io.barnabas.log.rules.PlaceRecovery.Facts;
import io.barnabas.log.rules.PlaceRecovery.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scans the log directories at the start, before any replica is opened, and puts their files in order. */
final class PlaceScan {

    /** Ending of the directory into which a move copies a replica. */
    static final String COPY = "-future";

    /** Ending of a directory with files that are kept but not opened. */
    static final String STRAY = "-stray";

    /** Ending of a directory whose files are being deleted. */
    static final String DELETED = "-delete";

    /** The incarnation of a replica whose files were found and whose place was not recorded. */
    private static final long NOT_KNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(PlaceScan.class);

    private final ReplicaPlaces places;
    private final Map<String, LogDirectory> directories;
    private final SetAsideStore setAside;
    private final Map<UUID, Traces> traces = new HashMap<>();
    private final Map<UUID, String> lost = new HashMap<>();

    /** Ids of the directories where a replica was seen. */
    private record Traces(Set<String> found, Set<String> copies, Set<String> strays) {
        Traces() {
            this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        }
    }

    PlaceScan(ReplicaPlaces places, Map<String, LogDirectory> directories, SetAsideStore setAside) {
        this.setAside = setAside;
        this.places = places;
        this.directories = directories;
    }

    /**
     * Runs the scan. A directory that fails meanwhile goes offline, and the scan begins again without it.
     *
     * @return the replicas of this node that must not run, by partition id, with the reasons
     */
    Map<UUID, String> run() {
        List<LogDirectory> online = online();
        while (true) {
            traces.clear();
            lost.clear();
            List<LogDirectory> failed = new ArrayList<>();
            for (LogDirectory directory : online) {
                attempt(directory, failed, () -> list(directory));
            }
            Set<UUID> withFiles = Set.copyOf(traces.keySet());
            for (LogDirectory directory : online) {
                attempt(directory, failed, () -> listUnwritten(directory, withFiles));
            }
            if (failed.isEmpty() && decideAll()) {
                return Map.copyOf(lost);
            }
            online = online();
        }
    }

    private List<LogDirectory> online() {
        return directories.values().stream().filter(LogDirectory::isOnline).toList();
    }

    @FunctionalInterface
    private interface FileWork {
        void run() throws IOException;
    }

    private static boolean attempt(LogDirectory directory, List<LogDirectory> failed, FileWork work) {
        try {
            work.run();
            return true;
        } catch (IOException e) {
            LOG.error("log directory {} cannot be used", directory, e);
            directory.takeOffline(e.toString());
            failed.add(directory);
            return false;
        }
    }

    private void list(LogDirectory directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory.partitions())) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (name.endsWith(DELETED)) {
                    Utils.delete(entry.toFile());
                } else if (name.endsWith(COPY)) {
                    partitionId(name, COPY).ifPresent(id -> of(id).copies().add(directory.id()));
                } else if (name.endsWith(STRAY)) {
                    partitionId(name, STRAY).ifPresent(id -> of(id).strays().add(directory.id()));
                } else {
                    Optional<UUID> id = partitionId(name, "");
                    if (id.isPresent() && hasRun(directory, id.get())) {
                        of(id.get()).found().add(directory.id());
                    } else if (id.isPresent()) {
                        new RetiredReplicas(directory, setAside).setAside(id.get(), entry, Optional.empty());
                    }
                }
            }
        }
    }

    /**
     * Finds the replicas that have no files because they were never written. A move or a removal may have left such a stored
     * state behind, so it counts only at the recorded place, or when nothing else is known of the replica.
     */
    private void listUnwritten(LogDirectory directory, Set<UUID> withFiles) throws IOException {
        ReplicaStates states = directory.states().orElse(null);
        if (states == null) {
            return;
        }
        for (UUID id : states.having(ReplicaStates.Item.NAME)) {
            boolean belongsHere = places.get(id)
                    .map(place -> place.directory().equals(directory.id()))
                    .orElse(!withFiles.contains(id));
            // The copy of a move at the recorded place has the replica's files, and only lacks its name.
            if (belongsHere && !of(id).copies().contains(directory.id()) && states.isUnwritten(id)) {
                of(id).found().add(directory.id());
            }
        }
    }

    /**
     * Whether a replica has ever run. If the node stopped while it was creating the replica, only the name is there, and the
     * replica never took part. A replica whose place is recorded did, whatever is left of it.
     */
    private boolean hasRun(LogDirectory directory, UUID id) throws IOException {
        boolean isRecorded = places.get(id)
                .filter(place -> place.directory().equals(directory.id()))
                .isPresent();
        return isRecorded
                || directory.states().isPresent()
                        && directory
                                .states()
                                .get()
                                .read(id, ReplicaStates.Item.STATE)
                                .isPresent()
                || Files.exists(directory.replica(id).resolve(LogDirectory.LOG_NAME));
    }

    private Traces of(UUID partitionId) {
        return traces.computeIfAbsent(partitionId, id -> new Traces());
    }

    private static Optional<UUID> partitionId(String name, String ending) {
        try {
            return Optional.of(UUID.fromString(name.substring(0, name.length() - ending.length())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private boolean decideAll() {
        Set<String> online = online().stream().map(LogDirectory::id).collect(Collectors.toSet());
        Set<UUID> known = new HashSet<>(traces.keySet());
        known.addAll(places.all().keySet());
        List<LogDirectory> failed = new ArrayList<>();
        for (UUID partitionId : known) {
            Traces seen = of(partitionId);
            Optional<Place> recorded = places.get(partitionId);
            PlaceRecovery recovery = PlaceRecovery.of(
                    new Facts(recorded.map(Place::directory), online, seen.found(), seen.copies(), seen.strays()));
            for (Step step : recovery.steps()) {
                LogDirectory directory = directory(step.directory());
                if (!attempt(directory, failed, () -> take(partitionId, step, directory))) {
                    return false;
                }
            }
            recovery.lost().ifPresent(why -> lost.put(partitionId, reason(why, recorded, seen)));
            recovery.opensIn().map(directories::get).ifPresent(directory -> adopt(partitionId, directory));
        }
        return true;
    }

    /** Returns a directory in which the scan has found files. */
    private LogDirectory directory(String id) {
        // The scan looks into no other directories than these.
        return Objects.requireNonNull(directories.get(id));
    }

    private void take(UUID partitionId, Step step, LogDirectory directory) throws IOException {
        Path files = directory.replica(partitionId);
        LOG.info("replica {}: {} in {}", partitionId, step.getClass().getSimpleName(), directory);
        RetiredReplicas retired = new RetiredReplicas(directory, setAside);
        switch (step) {
            case Step.FinishMove finish -> Files.move(beside(files, COPY), files);
            case Step.DeleteCopy copy -> Utils.delete(beside(files, COPY).toFile());
            case Step.KeepCopy copy -> retired.setAside(partitionId, beside(files, COPY), Optional.empty());
            case Step.MarkStray stray -> {
                if (Files.exists(files)) {
                    retired.setAside(partitionId, beside(files, STRAY), Optional.empty());
                    Files.move(files, beside(files, STRAY));
                }
            }
        }
        LogDirectory.sync(directory.partitions());
    }

    /** Returns the partitions that have stray files in a directory. */
    static List<UUID> straysIn(LogDirectory directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory.partitions())) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.endsWith(STRAY))
                    .flatMap(name -> partitionId(name, STRAY).stream())
                    .toList();
        }
    }

    static Path beside(Path files, String ending) {
        return files.resolveSibling(files.getFileName() + ending);
    }

    /** Deletes a replica's files. They are renamed first, so that a crash never leaves half of a replica under its name. */
    static void delete(Path files) throws IOException {
        if (condemn(files)) {
            deleteCondemned(files);
        }
    }

    /** Renames a replica's files, so that they count as deleted; returns false when there are none. */
    static boolean condemn(Path files) throws IOException {
        if (!Files.exists(files)) {
            return false;
        }
        deleteCondemned(files);
        Files.move(files, beside(files, DELETED));
        LogDirectory.sync(LogDirectory.parentOf(files));
        return true;
    }

    static void deleteCondemned(Path files) throws IOException {
        Utils.delete(beside(files, DELETED).toFile());
    }

    private void adopt(UUID partitionId, LogDirectory directory) {
        boolean recorded = places.get(partitionId)
                .filter(place -> place.directory().equals(directory.id()))
                .isPresent();
        if (!recorded) {
            PartitionProperties name = name(partitionId, directory);
            // The replica keeps its incarnation: without the state that it had stored there it can only be repaired.
            long incarnation = places.get(partitionId).map(Place::incarnation).orElse(NOT_KNOWN);
            places.adopt(partitionId, new Place(directory.id(), name.topic(), name.partition(), incarnation));
        }
    }

    /**
     * Reads the name of a replica's partition. An unreadable one makes the opening of the replica fail later; its place is
     * recorded all the same.
     */
    private static PartitionProperties name(UUID partitionId, LogDirectory directory) {
        try {
            Optional<byte[]> stored = directory.states().isPresent()
                    ? directory.states().get().read(partitionId, ReplicaStates.Item.NAME)
                    : Optional.empty();
            return stored.isPresent()
                    ? PartitionProperties.decode(stored.get())
                    : PartitionProperties.read(directory.replica(partitionId));
        } catch (IOException | IllegalArgumentException e) {
            return new PartitionProperties(partitionId.toString(), -1);
        }
    }

    private String reason(PlaceRecovery.Lost why, Optional<Place> recorded, Traces seen) {
        return switch (why) {
            case DIRECTORY_AWAY -> {
                String id = recorded.orElseThrow().directory();
                yield Optional.ofNullable(directories.get(id))
                        .map(away -> offline(away))
                        .orElse("its log directory, with directory.id " + id + ", is not in log.dirs");
            }
            case FILES_GONE -> {
                String where = recorded.map(Place::directory)
                        .map(directories::get)
                        .map(LogDirectory::toString)
                        .orElse("the log directories");
                yield "its files are missing from " + where;
            }
            case AMBIGUOUS ->
                "its files are in several log directories, "
                        + seen.found().stream()
                                .map(id -> directory(id).toString())
                                .collect(Collectors.joining(" and "))
                        + ", and were set aside there";
        };
    }

    static String offline(LogDirectory directory) {
        return "its log directory " + directory + " is offline: "
                + directory.offline().orElse("unknown");
    }
}
