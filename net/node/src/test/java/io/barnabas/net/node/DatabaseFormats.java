package io.barnabas.net.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads in which formats the libraries have written a data directory. RocksDB notes its options beside each database, and Ratis
 * begins its log with a name.
 */
final class DatabaseFormats {

    /** What decides whether another release can read a database; all else may change. */
    private static final Set<String> OF_FORMATS = Set.of(
            "format_version",
            "checksum",
            "index_type",
            "data_block_index_type",
            "separate_key_value_in_data_block",
            "enable_index_compression",
            "partition_filters",
            "filter_policy",
            "compression",
            "bottommost_compression",
            "compression_manager",
            "wal_compression",
            "comparator",
            "merge_operator",
            "prefix_extractor",
            "enable_blob_files",
            "file_checksum_gen_factory",
            "persist_user_defined_timestamps");

    private static final int RAFT_HEADER = 8;

    private DatabaseFormats() {}

    /** The options of each database, by its directory and column family, and how the Raft log begins. */
    static Map<String, String> in(Path data) throws IOException {
        Map<String, String> formats = new TreeMap<>();
        for (Path options : newest(data)) {
            String section = "";
            for (String line : Files.readAllLines(options)) {
                String[] parts = line.strip().split("=", 2);
                if (line.startsWith("[")) {
                    section = line;
                } else if (parts.length == 2 && OF_FORMATS.contains(parts[0])) {
                    formats.put(data.relativize(options.getParent()) + " " + section + " " + parts[0], parts[1]);
                }
            }
        }
        for (Path log : LiveFiles.in(data).stream()
                .filter(file -> file.getFileName().toString().startsWith("log_"))
                .toList()) {
            try (InputStream in = Files.newInputStream(log)) {
                formats.merge(
                        "Raft log",
                        new String(in.readNBytes(RAFT_HEADER), UTF_8),
                        (one, other) -> one.equals(other) ? one : one + " and " + other);
            }
        }
        return formats;
    }

    private static List<Path> newest(Path data) throws IOException {
        Map<Path, Path> newest = new TreeMap<>();
        LiveFiles.in(data).stream()
                .filter(file -> file.getFileName().toString().startsWith("OPTIONS-"))
                // Snapshots hold a copy of what they were made from.
                .filter(file -> !file.toString().contains("snapshot."))
                .sorted(Comparator.naturalOrder())
                .forEach(file -> newest.put(file.getParent(), file));
        return new ArrayList<>(newest.values());
    }
}
