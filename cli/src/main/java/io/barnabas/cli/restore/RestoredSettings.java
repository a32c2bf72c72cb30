package io.barnabas.cli.restore;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.cli.space.SpaceClient;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.admin.report.StoredScramKeys;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.rules.HistoryNotes;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.net.feature.copy.mirror.rules.ItemPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.jspecify.annotations.Nullable;

/** The dynamic settings, users, quotas and ACLs of a whole cluster's backup. What the target refuses is noted and left out. */
final class RestoredSettings {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int STORE_TESTS = 3;
    private static final String URL = DynamicKeys.STORAGE_URL.name();

    private final MetadataBackup backup;
    private final TargetCluster target;
    private final Notes notes;
    private final boolean validateOnly;

    /** @param validateOnly whether the cluster only checks the changes */
    RestoredSettings(MetadataBackup backup, TargetCluster target, Notes notes, boolean validateOnly) {
        this.validateOnly = validateOnly;
        this.backup = backup;
        this.target = target;
        this.notes = notes;
    }

    /** Keeps the target from giving out ids that the old cluster has used. */
    void beginHistory() {
        boolean isBarnabas = target.ask(admin -> admin.describeFeatures().featureMetadata())
                .finalizedFeatures()
                .containsKey(NodeRelease.LEVELS);
        if (isBarnabas && !validateOnly) {
            AdminApiClient client = new AdminApiClient(target.cluster(), target.admin());

            target.retries()
                    .call(() -> client.ask(AdminApis.LINK_BEGIN_RESTORE, LinkRequest.of(""), ProgressWait.USUAL));
        }
        notes.add(HistoryNotes.ACCESS);
        if (!isBarnabas) {
            notes.add(
                    "Apache Kafka may use the old cluster's producer ids again. Restart every producer: one that keeps running can cause the loss of another's records.");
        }
    }

    /** Gives a cluster without a store the one of the backup, where it takes a directory of its own. */
    void storageUrl(Optional<StorageUrl> root) {
        if (root.isEmpty() || target.storageUrl().isPresent()) {
            return;
        }
        // The cluster tests the store once, and a store that is busy may fail a test.
        for (int attempt = 1; ; attempt++) {
            try {
                target.set(TargetCluster.ALL_NODES, Map.of(URL, root.get().toString()), validateOnly);
                break;
            } catch (CommandFailedException e) {
                if (attempt == STORE_TESTS) {
                    throw new CommandFailedException(
                            e.getMessage() + "; first configure remote storage that the nodes can write to: '"
                                    + Program.line("barnabas config set nodes " + URL + "=URL") + "'",
                            e);
                }
            }
        }
        notes.add("the cluster's " + URL + (validateOnly ? " would be " : " is now ") + root.get()
                + ", where it has its own directory");
    }

    /** Sets the settings; those that the nodes have been given already stay. */
    void settings() {
        for (BackupEntry.Settings settings : backup.all(BackupEntry.Settings.class)) {
            Map<String, String> values = new TreeMap<>(settings.values());
            switch (settings.resource()) {
                case BackupEntry.Settings.NODES -> {
                    values.remove(URL);
                    values.keySet()
                            .retainAll(
                                    lacking(
                                            values,
                                            target.nodeSettings(),
                                            "the nodes already have different values for these settings, so the values in the backup are not applied"));
                    set(TargetCluster.ALL_NODES, values, "the nodes");
                }
                case BackupEntry.Settings.GROUP ->
                    set(
                            new ConfigResource(ConfigResource.Type.GROUP, settings.name()),
                            values,
                            "group " + settings.name());
                case BackupEntry.Settings.CLIENT_METRICS ->
                    set(
                            new ConfigResource(ConfigResource.Type.CLIENT_METRICS, settings.name()),
                            values,
                            "client metrics " + settings.name());
                default -> notes.failed("this release does not support settings for " + settings.resource());
            }
        }
    }

    /** Gives share groups their settings, such as their order, if the target knows neither them nor any setting of theirs. */
    void queues(Set<String> groups) {
        List<BackupEntry.Settings> all = backup.all(BackupEntry.Settings.class).stream()
                .filter(one -> one.resource().equals(BackupEntry.Settings.GROUP) && groups.contains(one.name()))
                .toList();
        if (all.isEmpty()) {
            return;
        }
        Set<String> present = target.ask(admin -> admin.listGroups().all()).stream()
                .map(GroupListing::groupId)
                .collect(Collectors.toSet());
        for (BackupEntry.Settings old : all) {
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, old.name());
            Map<String, String> own = new TreeMap<>();
            Optional<String> refusal = refusal(() -> own.putAll(target.groupSettings(group)));
            List<String> lacking = old.values().entrySet().stream()
                    .filter(setting -> !own.entrySet().contains(setting))
                    .map(Map.Entry::toString)
                    .toList();
            if (refusal.isEmpty() && own.isEmpty() && !present.contains(old.name())) {
                set(group, old.values(), "group " + old.name());
            } else if (!lacking.isEmpty()) {
                notes.add("group " + old.name() + " keeps its settings in this cluster; in the backup it has "
                        + Notes.named(lacking));
            }
        }
    }

    /** Returns the items that the target lacks, and notes those that it has with other values, which stay. */
    private <V> Set<String> lacking(Map<String, V> old, Map<String, V> present, String kept) {
        ItemPlan plan = ItemPlan.once(old, present);
        if (!plan.conflicts().isEmpty()) {
            notes.add(kept + ": " + Notes.named(plan.conflicts()));
        }
        return plan.written();
    }

    /** Sets all values at once, since some hold only together, or else each that is accepted. */
    private void set(ConfigResource resource, Map<String, String> values, String whose) {
        if (!values.isEmpty()
                && refusal(() -> target.set(resource, values, validateOnly)).isPresent()) {
            values.forEach((key, value) -> refusal(() -> target.set(resource, Map.of(key, value), validateOnly))
                    .ifPresent(why -> notes.failed(key + " of " + whose + " was not restored: " + why)));
        }
    }

    private static Optional<String> refusal(Runnable request) {
        try {
            request.run();
            return Optional.empty();
        } catch (CommandFailedException e) {
            e.rethrowUnlessRefusal();
            return Optional.of(Causes.message(e));
        }
    }

    /** Adds the users that the target lacks. */
    void users() {
        List<BackupEntry.Credential> all = backup.all(BackupEntry.Credential.class);
        if (all.isEmpty()) {
            return;
        }
        Set<String> present = Set.copyOf(
                target.ask(admin -> admin.describeUserScramCredentials().users()));
        Set<String> kept = new TreeSet<>();
        Map<String, List<BackupEntry.Credential>> missing = new TreeMap<>();
        for (BackupEntry.Credential credential : all) {
            if (present.contains(credential.user())) {
                kept.add(credential.user());
            } else {
                missing.computeIfAbsent(credential.user(), _ -> new ArrayList<>())
                        .add(credential);
            }
        }
        if (!kept.isEmpty()) {
            notes.add("these users already exist and keep their current passwords: " + Notes.named(kept));
        }
        if (validateOnly) {
            return;
        }
        for (List<List<BackupEntry.Credential>> page : TargetCluster.pages(List.copyOf(missing.values()))) {
            AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData()
                    .setUpsertions(page.stream()
                            .flatMap(List::stream)
                            .map(RestoredSettings::upsertion)
                            .toList());
            target.retries().call(() -> send(request)).results().stream()
                    .filter(result -> result.errorCode() != Errors.NONE.code())
                    .forEach(result -> notes.failed("user " + result.user() + " was not restored: "
                            + Objects.requireNonNullElse(
                                    result.errorMessage(),
                                    Errors.forCode(result.errorCode()).message())));
        }
    }

    private static ScramCredentialUpsertion upsertion(BackupEntry.Credential credential) {
        Base64.Decoder base64 = Base64.getDecoder();
        return StoredScramKeys.upsertion(
                credential.user(),
                ScramMechanism.fromMechanismName(credential.mechanism()).type(),
                new ScramCredential(
                        base64.decode(credential.salt()),
                        base64.decode(credential.storedKey()),
                        base64.decode(credential.serverKey()),
                        credential.iterations()));
    }

    private AlterUserScramCredentialsResponseData send(AlterUserScramCredentialsRequestData request) {
        try (KafkaConnection connection = target.cluster().connect(target.anyNode(), TIMEOUT)) {
            AlterUserScramCredentialsResponseData answer = connection.call(
                    ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                    (short) 0,
                    request,
                    AlterUserScramCredentialsResponseData.class);
            for (AlterUserScramCredentialsResult result : answer.results()) {
                if (Errors.forCode(result.errorCode()).exception() instanceof RetriableException busy) {
                    throw new CommandFailedException("users cannot be added: " + Failures.line(busy), busy);
                }
            }
            return answer;
        } catch (IOException e) {
            throw new CommandFailedException("users cannot be added: " + Failures.line(e), new NetworkException(e));
        }
    }

    /** Sets the limits that the target's users, clients and addresses lack. */
    void quotas() {
        List<BackupEntry.Quota> all = backup.all(BackupEntry.Quota.class);
        if (all.isEmpty()) {
            return;
        }
        Map<String, Double> old = new HashMap<>();
        all.forEach(quota -> quota.limits().forEach((key, limit) -> old.put(nameOf(quota.entity(), key), limit)));
        Map<String, Double> present = new HashMap<>();
        Optional<String> unread = refusal(() -> target.ask(admin ->
                        admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .forEach((entity, limits) ->
                        limits.forEach((key, limit) -> present.put(nameOf(entity.entries(), key), limit))));
        if (unread.isPresent()) {
            notes.failed("the quotas were not restored: " + unread.get());
            return;
        }
        Set<String> lacking = lacking(old, present, "these quotas already exist and keep their current values");
        for (BackupEntry.Quota quota : all) {
            List<ClientQuotaAlteration.Op> limits = quota.limits().entrySet().stream()
                    .filter(limit -> lacking.contains(nameOf(quota.entity(), limit.getKey())))
                    .map(limit -> new ClientQuotaAlteration.Op(limit.getKey(), limit.getValue()))
                    .toList();
            if (!limits.isEmpty()) {
                ClientQuotaAlteration alteration =
                        new ClientQuotaAlteration(new ClientQuotaEntity(quota.entity()), limits);
                refusal(() -> target.ask(admin -> admin.alterClientQuotas(
                                        List.of(alteration), new AlterClientQuotasOptions().validateOnly(validateOnly))
                                .all()))
                        .ifPresent(why -> notes.failed("the quota of " + quota.entity() + " was not restored: " + why));
            }
        }
    }

    /** Adds the spaces that the target lacks. They come after the topics and groups, which may exceed their limits. */
    void spaces() {
        Map<String, SpaceMessages.Definition> old = backup.all(BackupEntry.Space.class).stream()
                .collect(Collectors.toMap(
                        BackupEntry.Space::prefix,
                        space -> new SpaceMessages.Definition(
                                space.prefix(), space.owners(), space.defaults(), space.ranges(), space.totals())));
        if (old.isEmpty()) {
            return;
        }
        SpaceClient client = new SpaceClient(new AdminApiClient(target.cluster(), target.admin()));
        Map<String, SpaceMessages.Definition> present = client.find(false).stream()
                .flatMap(all -> all.definitions().stream())
                .collect(Collectors.toMap(SpaceMessages.Definition::prefix, space -> space));
        for (String prefix : lacking(old, present, "these spaces already exist and keep their current limits")) {
            client.refusal(null, Objects.requireNonNull(old.get(prefix)), validateOnly)
                    .ifPresent(why -> notes.failed("space " + prefix + " was not restored: " + why));
        }
    }

    private static String nameOf(Map<String, @Nullable String> entity, String limit) {
        return limit + " of " + ItemKind.name(ItemKind.quotaEntity(entity));
    }

    /** Adds the ACLs in one request, after which this user may be locked out; returns whether the target has them. */
    boolean acls() {
        List<AclBinding> acls = backup.all(BackupEntry.Acl.class).stream()
                .map(acl -> new AclBinding(
                        new ResourcePattern(
                                ResourceType.fromString(acl.resourceType()),
                                acl.name(),
                                PatternType.fromString(acl.patternType())),
                        new AccessControlEntry(
                                acl.principal(),
                                acl.host(),
                                AclOperation.fromString(acl.operation()),
                                AclPermissionType.fromString(acl.permission()))))
                .toList();
        Optional<String> refusal = acls.isEmpty()
                ? Optional.empty()
                : refusal(() -> {
                    if (validateOnly) {
                        // CreateAcls cannot be validated alone. This fails too if the cluster has no authorizer.
                        target.ask(admin ->
                                admin.describeAcls(acls.getFirst().toFilter()).values());
                    } else {
                        target.ask(admin -> admin.createAcls(acls).all());
                    }
                });
        refusal.ifPresent(
                why -> notes.failed("the ACLs were not restored; run this command again to restore them: " + why));
        return refusal.isEmpty();
    }
}
