package io.barnabas.net.feature.backup;

import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A metadata backup that was read and checked. The groups, which may be most of it, are not held in the heap. */
public final class MetadataBackup {

    /** The order in which nodes write the groups. */
    private static final Comparator<String> GROUP_ORDER =
            Comparator.comparingInt(GroupShards::of).thenComparing(Comparator.naturalOrder());

    private final BackupName name;
    private final List<BackupEntry> entries;
    private final boolean isOrdered;
    private final Supplier<? extends InputStream> stored;

    /** Lives as long as this object, which only a restore keeps. */
    private @Nullable Spool copy;

    /** Checks the {@code bytes}; {@code stored} opens them again. */
    MetadataBackup(BackupName name, InputStream bytes, Supplier<? extends InputStream> stored) throws IOException {
        List<BackupEntry> others = new ArrayList<>();
        String last = null;
        boolean ordered = true;
        try (BackupFormat.Reader reader = new BackupFormat.Reader(bytes)) {
            for (Optional<BackupEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                if (entry.get() instanceof BackupEntry.Group group) {
                    ordered &= last == null || GROUP_ORDER.compare(last, group.id()) <= 0;
                    last = group.id();
                } else {
                    others.add(entry.get());
                }
            }
        }
        this.name = name;
        this.entries = List.copyOf(others);
        this.isOrdered = ordered;
        this.stored = stored;
    }

    public BackupName name() {
        return name;
    }

    /** All entries but the groups. */
    public List<BackupEntry> entries() {
        return entries;
    }

    /** Returns the entries of one kind, which is not that of groups. */
    public <T extends BackupEntry> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The dynamic settings of all nodes. */
    public Map<String, String> nodeSettings() {
        return all(BackupEntry.Settings.class).stream()
                .filter(settings -> settings.resource().equals(BackupEntry.Settings.NODES))
                .map(BackupEntry.Settings::values)
                .findFirst()
                .orElse(Map.of());
    }

    /** Copies the backup to the temporary directory, once. Its groups can then be read after its cluster has deleted it. */
    public void download() throws IOException {
        open().close();
    }

    private synchronized InputStream open() throws IOException {
        if (copy == null) {
            Spool spool = new Spool(Path.of(System.getProperty("java.io.tmpdir")));
            try (InputStream bytes = stored.get()) {
                bytes.transferTo(spool.output());
            } catch (IOException e) {
                spool.close();
                throw e;
            }
            copy = spool;
        }
        return copy.open();
    }

    public void forEachGroup(Consumer<BackupEntry.Group> reader) {
        try {
            BackupFormat.read(open(), entry -> {
                if (entry instanceof BackupEntry.Group group) {
                    reader.accept(group);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Finds groups by their ids. Searches that follow the order of another backup take one pass together. */
    public final class GroupSearch {

        private BackupFormat.@Nullable Reader reader;

        /** The group that was read last. No search has needed it yet. */
        private Optional<BackupEntry.Group> ahead = Optional.empty();

        private String searchedUpTo = "";

        /** Visits the groups with some ids, at least one. */
        public void find(Set<String> ids, Consumer<BackupEntry.Group> visitor) {
            try {
                BackupFormat.Reader pass = reader;
                if (pass == null
                        || !isOrdered
                        || GROUP_ORDER.compare(Collections.min(ids, GROUP_ORDER), searchedUpTo) <= 0) {
                    pass = new BackupFormat.Reader(open());
                    reader = pass;
                    ahead = next(pass);
                }
                searchedUpTo = Collections.max(ids, GROUP_ORDER);
                while (ahead.isPresent()
                        && (!isOrdered || GROUP_ORDER.compare(ahead.get().id(), searchedUpTo) <= 0)) {
                    ahead.filter(group -> ids.contains(group.id())).ifPresent(visitor);
                    ahead = next(pass);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static Optional<BackupEntry.Group> next(BackupFormat.Reader pass) throws IOException {
            for (Optional<BackupEntry> entry = pass.next(); entry.isPresent(); entry = pass.next()) {
                if (entry.get() instanceof BackupEntry.Group group) {
                    return Optional.of(group);
                }
            }
            return Optional.empty();
        }
    }

    /** Begins a search. */
    public GroupSearch search() {
        return new GroupSearch();
    }
}
