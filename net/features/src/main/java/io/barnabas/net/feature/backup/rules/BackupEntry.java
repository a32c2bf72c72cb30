package io.barnabas.net.feature.backup.rules;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of a metadata backup. The names of the components are those in the JSON, so none may change;
 * {@code docs/reference/formats.md} describes them.
 */
public sealed interface BackupEntry {

    /** The first line. */
    record Header(int format, String clusterId, long timeMs) implements BackupEntry {}

    /** The Raft index of the metadata that was saved. Backups have it from feature level 9 on. */
    record Origin(long index) implements BackupEntry {}

    /**
     * A topic.
     *
     * @param settings the topic's own settings
     * @param directory its directory among the cluster's objects; empty when it is not uploaded
     * @param highWatermarks by partition, of an uploaded topic, as far as they were known
     */
    record Topic(
            String id,
            String name,
            int partitions,
            int replicationFactor,
            Map<String, String> settings,
            String directory,
            Map<Integer, Long> highWatermarks)
            implements BackupEntry {}

    /**
     * The dynamic settings of one resource.
     *
     * @param resource {@link #NODES}, {@link #GROUP} or {@link #CLIENT_METRICS}
     * @param name empty for the nodes
     */
    record Settings(String resource, String name, Map<String, String> values) implements BackupEntry {
        public static final String NODES = "nodes";
        public static final String GROUP = "group";
        public static final String CLIENT_METRICS = "client-metrics";
    }

    /** A user's SCRAM credential (RFC 5802) for one mechanism, with its bytes in Base64. */
    record Credential(String user, String mechanism, int iterations, String salt, String storedKey, String serverKey)
            implements BackupEntry {}

    /** An ACL, in the names of Kafka's constants. */
    record Acl(
            String resourceType,
            String patternType,
            String name,
            String principal,
            String host,
            String operation,
            String permission)
            implements BackupEntry {}

    /** The quota of an entity, which has names by type, and null for the default of a type. */
    record Quota(@JsonSetter(contentNulls = Nulls.SET) Map<String, @Nullable String> entity, Map<String, Double> limits)
            implements BackupEntry {}

    /** A space, with the fields of its {@code SpaceMessages.Definition}. */
    record Space(
            String prefix,
            List<String> owners,
            Map<String, String> defaults,
            Map<String, String> ranges,
            Map<String, Long> totals)
            implements BackupEntry {}

    /** A group's committed offsets, or a share group's start offsets. */
    record Group(String id, boolean share, List<Position> positions) implements BackupEntry {}

    /** A group's offset in one partition. */
    record Position(String topic, int partition, long offset, String metadata) {}

    /** The last line. */
    record End(long entries) implements BackupEntry {}
}
