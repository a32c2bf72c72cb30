package io.barnabas.net.feature.backup.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the topics, settings, users, ACLs, quotas and spaces in which a backup differs from a node's metadata. Shows no secret. */
public final class BackupDifferences {

    private static final String UNSET = "not set";

    private BackupDifferences() {}

    /** Returns a sentence for each difference, sorted by subject. */
    public static List<String> between(List<BackupEntry> backup, List<BackupEntry> here) {
        Map<String, BackupEntry> saved = bySubject(backup);
        Map<String, BackupEntry> own = bySubject(here);
        List<String> sentences = new ArrayList<>();
        for (String subject : keys(saved, own)) {
            compare(saved.get(subject), own.get(subject))
                    .forEach(difference -> sentences.add(subject + ": " + difference));
        }
        return sentences;
    }

    private static List<String> compare(@Nullable BackupEntry saved, @Nullable BackupEntry own) {
        BackupEntry either = saved == null ? own : saved;
        boolean isOnlyValues = either instanceof BackupEntry.Settings || either instanceof BackupEntry.Quota;
        if (!isOnlyValues && (saved == null || own == null)) {
            return List.of(saved == null ? "only here" : "only in the backup");
        }
        if (either instanceof BackupEntry.Credential && !Objects.equals(saved, own)) {
            return List.of("the password was set again");
        }
        Map<String, String> savedValues = values(saved);
        Map<String, String> ownValues = values(own);
        return keys(savedValues, ownValues).stream()
                .filter(key -> !Objects.equals(savedValues.get(key), ownValues.get(key)))
                // Of all dynamic settings, only those of listeners hold keys and passwords.
                .map(key -> key.startsWith("listener.")
                        ? key + " differs"
                        : key + " is " + savedValues.getOrDefault(key, UNSET) + " in the backup, and "
                                + ownValues.getOrDefault(key, UNSET) + " here")
                .toList();
    }

    private static Map<String, BackupEntry> bySubject(List<BackupEntry> entries) {
        Map<String, BackupEntry> all = new HashMap<>();
        for (BackupEntry entry : entries) {
            switch (entry) {
                case BackupEntry.Topic topic -> all.put("topic " + topic.name(), entry);
                case BackupEntry.Settings settings ->
                    all.put((settings.resource() + " " + settings.name()).strip(), entry);
                case BackupEntry.Credential login ->
                    all.put("user " + login.user() + " (" + login.mechanism() + ")", entry);
                case BackupEntry.Acl acl -> all.put(subject(acl), entry);
                case BackupEntry.Quota quota -> all.put(subject(quota), entry);
                case BackupEntry.Space space -> all.put("space " + space.prefix(), entry);
                default -> {}
            }
        }
        return all;
    }

    private static String subject(BackupEntry.Acl acl) {
        return "ACL " + acl.permission() + " " + acl.principal() + " from " + acl.host() + " to " + acl.operation()
                + " " + acl.resourceType() + " " + acl.name() + " (" + acl.patternType() + ")";
    }

    private static String subject(BackupEntry.Quota quota) {
        return quota.entity().keySet().stream()
                .sorted()
                .map(type -> type + " " + Objects.toString(quota.entity().get(type), "(default)"))
                .collect(Collectors.joining(", ", "quota of ", ""));
    }

    private static Map<String, String> values(@Nullable BackupEntry entry) {
        Map<String, String> values = new HashMap<>();
        switch (entry) {
            case BackupEntry.Topic topic -> {
                values.putAll(topic.settings());
                values.put("the id", topic.id());
                values.put("the number of partitions", Integer.toString(topic.partitions()));
            }
            case BackupEntry.Settings settings -> values.putAll(settings.values());
            case BackupEntry.Quota quota -> quota.limits().forEach((key, limit) -> values.put(key, limit.toString()));
            case BackupEntry.Space space -> {
                values.put("the list of owners", space.owners().toString());
                space.defaults().forEach((key, value) -> values.put("the default of " + key, value));
                space.ranges().forEach((key, range) -> values.put("the range of " + key, range));
                space.totals().forEach((total, limit) -> values.put("max-" + total, limit.toString()));
            }
            case null, default -> {}
        }
        return values;
    }

    private static SortedSet<String> keys(Map<String, ?> one, Map<String, ?> other) {
        SortedSet<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys;
    }
}
