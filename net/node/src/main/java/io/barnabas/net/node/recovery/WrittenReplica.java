package io.barnabas.net.node.recovery;

import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.directory.PartitionProperties;
import io.barnabas.log.directory.StoredReplicas;
import io.barnabas.net.node.data.DataDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of a replica that has been written to. */
record WrittenReplica(UUID partitionId, Path logDirectory) {

    private static final String PARTITIONS = "partitions";
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Returns the log directories that can be used. */
    static List<Path> onlineIn(DataDirectories directories) {
        return directories.logDirectories().stream()
                .filter(directory -> directory.offline().isEmpty())
                .map(LogDirectoryConfig::path)
                .toList();
    }

    /** Returns the partitions whose replicas are in a log directory that is offline, was replaced, or is no longer used. */
    static Set<UUID> unreachableIn(DataDirectories directories) throws IOException {
        Map<UUID, String> places =
                StoredReplicas.directoryIds(directories.metadata().replicaPlaces());
        directories.logDirectories().stream()
                .filter(directory -> directory.offline().isEmpty())
                .forEach(directory -> places.values().removeIf(directory.id()::equals));
        return places.keySet();
    }

    /** Returns the replicas in the log directories that can be used. */
    static List<WrittenReplica> allIn(DataDirectories directories) throws IOException {
        return allIn(onlineIn(directories));
    }

    static List<WrittenReplica> allIn(List<Path> logDirectories) throws IOException {
        List<WrittenReplica> replicas = new ArrayList<>();
        for (Path directory : logDirectories) {
            if (Files.isDirectory(directory.resolve(PARTITIONS))) {
                try (Stream<Path> entries = Files.list(directory.resolve(PARTITIONS))) {
                    entries.map(entry -> entry.getFileName().toString())
                            .filter(ID.asMatchPredicate())
                            .sorted()
                            .forEach(id -> replicas.add(new WrittenReplica(UUID.fromString(id), directory)));
                }
            }
        }
        return replicas;
    }

    private Path path() {
        return logDirectory.resolve(PARTITIONS, partitionId.toString());
    }

    /** Returns a name such as {@code orders:0}, or the id when the files have none. */
    String name() {
        try {
            PartitionProperties name = PartitionProperties.read(path());
            return name.topic() + ":" + name.partition();
        } catch (IOException e) {
            return partitionId.toString();
        }
    }
}
