package io.barnabas.log.directory;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A file in a replica's directory that names the partition, for people and for the start before the metadata is known.
 *
 * @param topic the topic's name
 * @param partition the partition's number
 */
public record PartitionProperties(String topic, int partition) {

    private static final String FILE = "partition.properties";

    /** Reads the file in a replica's directory. */
    public static PartitionProperties read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try {
            return decode(Files.readAllBytes(file));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " does not identify a partition", e);
        }
    }

    /** @throws IllegalArgumentException when the bytes do not name a partition */
    static PartitionProperties decode(byte[] bytes) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
        return new PartitionProperties(
                properties.getProperty("topic"), Integer.parseInt(properties.getProperty("partition")));
    }

    byte[] encode() {
        return ("topic=" + topic + "\npartition=" + partition + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the file is there and not empty. It is not synced, so a power cut may leave it empty. */
    public static boolean isWritten(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.exists(file) && Files.size(file) > 0;
    }

    /** Writes the file unless it is written. */
    public void write(Path directory) throws IOException {
        if (!isWritten(directory)) {
            overwrite(directory);
        }
    }

    void overwrite(Path directory) throws IOException {
        Files.write(directory.resolve(FILE), encode());
    }
}
