package io.barnabas.net.feature.backup;

import com.google.protobuf.ByteString;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import io.barnabas.net.feature.backup.rules.BackupName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A metadata backup that was downloaded and checked. The groups, which may be most of it, stay compressed.
 *
 * @param entries all entries but the groups
 */
public record MetadataBackup(BackupName name, List<BackupEntry> entries, ByteString bytes) {

    /** The largest backup, compressed; some five million committed offsets. */
    static final int MAX_BYTES = 64 << 20;

    static MetadataBackup of(BackupName name, ByteString bytes) throws IOException {
        List<BackupEntry> entries = new ArrayList<>();
        BackupFormat.read(bytes.newInput(), entry -> {
            if (!(entry instanceof BackupEntry.Group)) {
                entries.add(entry);
            }
        });
        return new MetadataBackup(name, List.copyOf(entries), bytes);
    }

    /** Returns the entries of one kind, which is not that of groups. */
    public <T extends BackupEntry> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public void forEachGroup(Consumer<BackupEntry.Group> reader) {
        try {
            BackupFormat.read(bytes.newInput(), entry -> {
                if (entry instanceof BackupEntry.Group group) {
                    reader.accept(group);
                }
            });
        } catch (IOException e) {
            throw new IllegalStateException("the same bytes were read before", e);
        }
    }

    /** The dynamic settings of all nodes. */
    public Map<String, String> nodeSettings() {
        return all(BackupEntry.Settings.class).stream()
                .filter(settings -> settings.resource().equals(BackupEntry.Settings.NODES))
                .map(BackupEntry.Settings::values)
                .findFirst()
                .orElse(Map.of());
    }
}
