package io.barnabas.net.feature.table;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import io.barnabas.net.feature.table.shared.ConverterMessages.Job;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.RecordSchemas;
import io.barnabas.net.schema.rules.RegistryException;
import io.barnabas.net.schema.rules.Resolver;
import io.barnabas.net.schema.rules.SchemaPolicy;
import io.barnabas.net.schema.rules.Subject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Makes the orders for a converter from the metadata, and answers its questions. Methods block. */
record ConverterOrders(ReplicaAccess broker, MetadataQuorum quorum, ClusterStorage storage, SchemaRegistry registry) {
    /** Returns the order for a round, or fails with the reason why there can be none. */
    TableWork round(TopicInfo topic) throws IOException {
        MetadataImage image = broker.image();
        Optional<String> obstacle = TableSetup.isConverted(topic.configs())
                ? TableSetup.obstacle(
                        image, topic.configs(), broker.nodeSettings().inForce())
                : Optional.of("the table is off");
        if (obstacle.isPresent()) {
            throw new IOException(obstacle.get());
        }
        requireOwner(false);
        return order(image, topic.name(), trimmedBelow(topic), new ConverterMessages.Convert());
    }

    /** Returns the order for any other job. The topic need not exist. */
    TableWork of(MetadataImage image, String topic, Job job) throws IOException {
        return order(image, topic, Map.of(), job);
    }

    /**
     * A trim may have failed after its mark was stored, and a recovery may have given its offsets to new records, so the leaders'
     * log start offsets are the limit. A mirror cannot tell the source's trims from its retention.
     */
    private Map<Integer, Long> trimmedBelow(TopicInfo topic) {
        Map<Integer, Long> marks = new HashMap<>(OffsetMarks.TRIMMED.of(topic));
        boolean isMirror = Follows.of(topic.configs()).isSet();
        List<TopicPartition> asked = topic.partitions().stream()
                .filter(partition -> isMirror || marks.containsKey(partition.partition()))
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
        new PartitionEnds(broker)
                .starts(asked)
                .join()
                .forEach((partition, start) -> marks.compute(
                        partition.partition(), (_, mark) -> isMirror || mark == null ? start : Math.min(mark, start)));
        return marks;
    }

    private boolean isTrimmedBeyond(TopicInfo topic, Map<Integer, Long> offsets) {
        Predicate<Map<Integer, Long>> isBeyond = trims -> trims.entrySet().stream()
                .anyMatch(trim -> trim.getValue() > offsets.getOrDefault(trim.getKey(), Long.MAX_VALUE));
        // Without a mark, the retention of a mirror's source would refuse round after round.
        return isBeyond.test(OffsetMarks.TRIMMED.of(topic)) && isBeyond.test(trimmedBelow(topic));
    }

    private TableWork order(MetadataImage image, String name, Map<Integer, Long> trimmedBelow, Job job)
            throws IOException {
        Optional<TopicInfo> topic = image.topic(name);
        Map<String, String> configs = topic.map(TopicInfo::configs).orElse(Map.of());
        LogConfig.Compaction compaction =
                TopicConfigs.resolve(configs, broker.nodeSettings().inForce()).compaction();
        return new TableWork(
                places(image).orElseThrow(() -> new IOException("the cluster lacks storage.url or table.url")),
                new ConverterMessages.Topic(
                        name,
                        sourceOf(image, name),
                        topic.map(found -> found.partitions().size()).orElse(0),
                        new ConverterMessages.Settings(
                                TopicConfigs.TABLE_MODE.in(configs),
                                TopicConfigs.TABLE_VALUE_SUBJECT.in(configs),
                                TopicConfigs.TABLE_COLUMNS.in(configs),
                                TopicConfigs.TABLE_RETENTION_MS.in(configs),
                                compaction.enabled(),
                                compaction.deleteRetentionMs()),
                        trimmedBelow),
                ownership(image, name),
                job,
                image.has(FeatureLevels.Feature.FORGETTING_TABLES) ? TableState.VERSION : TableState.OLDEST_VERSION,
                broker.nowMs(),
                broker.clock().expiryMs());
    }

    /** Returns a topic's directory in the remote storage; empty if it has none. */
    static String sourceOf(MetadataImage image, String topic) {
        return image.topic(topic)
                .flatMap(found -> StorageLayout.directoryOf(image, found))
                .orElse("");
    }

    private static ConverterMessages.Ownership ownership(MetadataImage image, String topic) {
        StorageClaim claim = StorageLayout.claim(image);
        long undoPeriod = claim.last().undoPeriods().isEmpty()
                ? 0
                : claim.last().undoPeriods().getLast();
        boolean hasDiscarded = undoPeriod != 0
                && claim.lastChange().orElse(null) instanceof StorageClaim.TakenOver taken
                && !taken.keepsUploads();
        return new ConverterMessages.Ownership(
                undoPeriod, hasDiscarded, claim.allowsDeletion() && !isHeld(image, topic));
    }

    private static boolean isHeld(MetadataImage image, String topic) {
        return image.topic(topic)
                .map(found -> DeletionHold.covers(image, found.id()))
                .orElseGet(() -> DeletionHold.coversCluster(image));
    }

    static Optional<ConverterMessages.Places> places(MetadataImage image) {
        return StorageLayout.url(image)
                .flatMap(log -> TableSetup.url(image)
                        .flatMap(tables ->
                                StorageLayout.id(image).map(id -> new ConverterMessages.Places(log, tables, id))));
    }

    /** Fails unless the remote storage shows now that this copy of the cluster owns it. */
    void requireOwner(boolean deletes) throws IOException {
        ObjectStore objects = objects();
        objects.requireOwner();
        if (deletes && !objects.allowsDeletion()) {
            throw new IOException(
                    "the cluster deletes no files until an hour after its last start or take-over, in case"
                            + " it is a clone. 'barnabas status' reports a longer wait; see "
                            + StorageLayout.CLONES_PAGE);
        }
    }

    ObjectStore objects() throws IOException {
        return storage.at(broker.image()).orElseThrow(() -> new IOException("the cluster has no storage.url"));
    }

    /** Changes the settings of all nodes, and waits until that is committed. */
    void store(Map<String, String> set, List<String> unset) throws IOException {
        try {
            CommandResult result = quorum.propose(
                            new MetadataCommand.AlterConfigs(new ConfigResource.AllNodes(), set, unset))
                    .join();
            if (!(result instanceof CommandResult.Accepted)) {
                throw new IOException("the metadata quorum has refused the change: " + result);
            }
        } catch (CompletionException e) {
            throw new IOException("the metadata quorum does not respond: " + Causes.message(e), e);
        }
    }

    /** Waits until this node has applied all metadata that was committed before. */
    MetadataImage currentImage() throws IOException {
        try {
            var _ = quorum.catchUp().join();
            return broker.image();
        } catch (CompletionException e) {
            throw new IOException("the metadata quorum does not respond: " + Causes.message(e), e);
        }
    }

    ConverterProcess.Questions questionsOf(TableWork order) {
        return new Answers(order);
    }

    private final class Answers implements ConverterProcess.Questions {
        private final TableWork order;

        /** The converter fixes its end offsets before its first question, so this has the schemas of all its records. */
        private @Nullable Resolver resolver;

        Answers(TableWork order) {
            this.order = order;
        }

        @Override
        public Answer permission(ConverterMessages.Permission question) {
            try {
                MetadataImage image = currentImage();
                String name = order.topic().name();
                TableWork now = of(image, name, order.job());
                boolean isSame = now.places().equals(order.places())
                        && switch (order.job()) {
                            case ConverterMessages.Compare _ -> false;
                            case ConverterMessages.Search _, ConverterMessages.Erase _ -> true;
                            case ConverterMessages.Convert _ ->
                                now.topic().source().equals(order.topic().source())
                                        && now.topic()
                                                .settings()
                                                .equals(order.topic().settings());
                        };
                if (!isSame) {
                    return Answer.refused("the topic or its settings have changed during the round");
                } else if (image.topic(name)
                        .filter(topic -> isTrimmedBeyond(topic, question.readFrom()))
                        .isPresent()) {
                    return Answer.refused("the topic was trimmed during the round");
                }
                requireOwner(question.deletes());
                if (question.deletes() && isHeld(image, name)) {
                    return Answer.refused("the cluster deletes nothing for now; 'barnabas status' says why");
                }
                // The records may have been those of another owner.
                return now.ownership().undoPeriod() <= order.ownership().undoPeriod()
                        ? Answer.GRANTED
                        : Answer.refused("the storage's owner has changed during the round");
            } catch (IOException e) {
                return Answer.refused(Causes.message(e));
            }
        }

        @Override
        public Answer schema(ConverterMessages.SchemaQuestion question) {
            try {
                if (resolver == null) {
                    resolver = registry.currentResolver();
                }
                Optional<SchemaId> id = Optional.ofNullable(question.id())
                        .<SchemaId>map(SchemaId.Numeric::new)
                        .or(() -> Optional.ofNullable(question.guid()).map(SchemaId.Guid::new));
                return id.isPresent()
                        ? byId(
                                registry.schemasOf(
                                        resolver,
                                        question.topic(),
                                        question.isKey() ? SchemaPolicy.KEY : SchemaPolicy.VALUE),
                                id.get())
                        : ofSubject(resolver, question.versionsBack());
            } catch (RegistryException e) {
                return Answer.absent(Causes.message(e), false);
            } catch (IOException e) {
                return Answer.refused("the schema registry cannot be read: " + Causes.message(e));
            }
        }

        private Answer byId(RecordSchemas schemas, SchemaId id) {
            boolean mayArrive =
                    (isCopy(TopicNames.SCHEMAS) || isCopy(order.topic().name())) && schemas.mayLack(id);
            return new Answer(
                    "",
                    schemas.sources(id),
                    "the registry has no schema with " + id + " in the topic's context",
                    mayArrive,
                    schemas.validationError(id).isEmpty());
        }

        private Answer ofSubject(Resolver known, int versionsBack) {
            String named = order.topic().settings().valueSubject();
            return new Answer(
                    "",
                    Candidates.of(known.recentSource(Subject.parse(named), versionsBack)),
                    "table.value.subject names '" + named + "', which the registry does not have",
                    false,
                    true);
        }

        private boolean isCopy(String topic) {
            return Follows.of(configsOf(topic)).isSet();
        }

        private Map<String, String> configsOf(String topic) {
            return broker.image().topic(topic).map(TopicInfo::configs).orElse(Map.of());
        }
    }
}
