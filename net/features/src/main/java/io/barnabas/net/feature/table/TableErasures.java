package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.admin.message.TableMessages.Ends;
import io.barnabas.net.admin.message.TableMessages.Erase;
import io.barnabas.net.admin.message.TableMessages.EraseStatus;
import io.barnabas.net.admin.message.TableMessages.Erased;
import io.barnabas.net.admin.message.TableMessages.ErasureProgress;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Found;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;

/**
 * Begins erasures. A search finds the records of the key. Their offsets are stored beside the log, and then a mark in the metadata,
 * for which {@link TableRounds} has the files rewritten and deleted. From then on the erasure needs neither its command nor the key.
 */
record TableErasures(Tables tables, ConverterOrders orders, TableJobs jobs) {
    private static final int MAX_UNFINISHED = 1_000;

    EraseStatus poll(Erase request) throws IOException {
        String topic = request.topic();
        TopicNames.validationError(topic).ifPresent(error -> {
            throw AdminException.invalid(error);
        });
        MetadataImage image = orders.currentImage();
        Ends ends = request.ends();
        TableSetup.levelError(image, "'barnabas table erase'").ifPresent(error -> {
            throw AdminException.refused(error);
        });
        if (ends == null) {
            return new EraseStatus(ends(image, topic), null);
        } else if (!ends.source().equals(ConverterOrders.sourceOf(image, topic))) {
            throw AdminException.refused("topic '" + topic + "' has changed meanwhile; run the command again");
        }
        ConverterMessages.Search search = new ConverterMessages.Search(
                Base64.getDecoder().decode(request.key()), ends.offsets(), request.dryRun());
        Found found = jobs.poll(request, "nothing was erased", () -> orders.of(image, topic, search))
                .map(Outcome::found)
                .orElse(null);
        if (found == null) {
            return new EraseStatus(ends, null);
        } else if (!request.dryRun()) {
            if (orders.objects()
                    .replace(ConverterMessages.ERASED + topic, Optional.ofNullable(found.replaces()), found.erased())
                    .isEmpty()) {
                throw AdminException.unavailable("another erasure of topic '" + topic + "' has come first");
            }
            orders.store(Map.of(TableSetup.ERASURE + request.id(), topic), List.of());
        }
        return new EraseStatus(
                ends, new Erased(found.records(), found.similarFields(), copies(image, topic, found.inLog())));
    }

    private Ends ends(MetadataImage image, String topic) throws IOException {
        String source = ConverterOrders.sourceOf(image, topic);
        if (tables.requireStore().builds(topic).isEmpty() && source.isEmpty()) {
            throw AdminException.notFound("there is no table '" + topic + "'; 'barnabas table list' shows the tables");
        } else if (image.topic(topic).isEmpty() && isKept(image, topic)) {
            throw AdminException.refused("topic '" + topic
                    + "' can be undeleted, and its records would bring the key back; first run"
                    + " 'barnabas topic undelete " + topic + "' or 'barnabas topic delete " + topic + " --erase'");
        } else if (TableSetup.erasures(image).size() >= MAX_UNFINISHED) {
            throw AdminException.refused(MAX_UNFINISHED + " erasures are not finished; 'barnabas status' says why");
        }
        List<TopicPartition> partitions = image.topic(topic).filter(_ -> !source.isEmpty()).stream()
                .flatMap(found -> found.partitions().stream())
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
        Map<Integer, Long> offsets = new HashMap<>();
        new PartitionEnds(orders.broker())
                .atLeaders(partitions)
                .join()
                .forEach((partition, end) -> offsets.put(partition.partition(), end));
        if (offsets.size() < partitions.size()) {
            throw AdminException.unavailable("some partitions of topic '" + topic + "' have no leader");
        }
        return new Ends(source, offsets);
    }

    private static boolean isKept(MetadataImage image, String topic) {
        return image.keptTopics().byId().values().stream()
                .anyMatch(kept -> kept.topic().name().equals(topic));
    }

    private static List<String> copies(MetadataImage image, String topic, long inLog) {
        List<String> copies = new ArrayList<>();
        if (isKept(image, topic)) {
            copies.add("A deleted topic of this name was not searched. If you undelete it, erase the key again.");
        }
        if (image.topic(topic).isEmpty()) {
            copies.add("The backup of the deleted topic was not searched. If you restore it, erase the key again.");
        } else if (ConverterOrders.sourceOf(image, topic).isEmpty()) {
            copies.add(
                    "The log was not searched, because the topic is not tiered. A new table would get the key's records again.");
        } else if (inLog > 0) {
            copies.add("The log or its backup still has " + Words.count(inLog, "record")
                    + " of the key, until retention, compaction or a trim removes them.");
        }
        Duration kept = Duration.ofMillis(DynamicKeys.STORAGE_BACKUP_RETENTION_MS.in(NodeSettings.ofCluster(image)));
        copies.add("The backup keeps deleted records for " + Words.duration(kept)
                + " (storage.backup.retention.ms). After a restore"
                + " into another topic or cluster, erase the key there too.");
        copies.add("A standby has its own log and tables; run this command there too.");
        copies.add(
                "Tables in former stores are not changed: an earlier table.url, the directory of an earlier storage id, and the"
                        + " old versions that a bucket may keep.");
        return copies;
    }

    ErasureProgress progress(UUID id) throws IOException {
        MetadataImage image;
        try {
            image = orders.currentImage();
        } catch (IOException e) {
            throw AdminException.unavailable(Causes.message(e));
        }
        String topic = TableSetup.erasures(image).get(TableSetup.ERASURE + id);
        return topic == null
                ? new ErasureProgress(true, "")
                : new ErasureProgress(
                        false,
                        new TableSurvey(orders.broker())
                                .ofErasures(List.of(topic)).join().values().stream()
                                        .map(TableMessages.Condition::problem)
                                        .findFirst()
                                        .orElse(""));
    }
}
