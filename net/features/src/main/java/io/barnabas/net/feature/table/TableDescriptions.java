package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.admin.message.TableMessages.Condition;
import io.barnabas.net.admin.message.TableMessages.Description;
import io.barnabas.net.admin.message.TableMessages.Summary;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.http.CatalogRoute;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.Stage;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import io.barnabas.net.schema.format.typed.JsonTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Describes tables by their stored state, and by what the converting nodes report. Methods block. */
final class TableDescriptions {
    private final ReplicaAccess broker;
    private final Tables tables;
    private final Optional<TableFeature.Http> http;

    /** Bounds the metadata in the heap. */
    private final Semaphore reading = new Semaphore(2, true);

    /** @param problem why the state of a build that has one could not be read */
    private record Stored(Optional<StoredBuild> build, Optional<TableState> state, String problem) {}

    TableDescriptions(ReplicaAccess broker, Tables tables, Optional<TableFeature.Http> http) {
        this.broker = broker;
        this.tables = tables;
        this.http = http;
    }

    TableMessages.All list(Access access) throws IOException {
        Predicate<String> visible = topic -> access.quietly().allowsTopic(Operation.DESCRIBE, topic);
        List<TopicInfo> converted = TableRounds.converted(broker.image()).stream()
                .filter(topic -> visible.test(topic.name()))
                .toList();
        Map<String, Optional<StoredBuild>> builds = new TreeMap<>();
        converted.forEach(topic -> builds.put(topic.name(), Optional.empty()));
        tables.all(visible).forEach((name, build) -> builds.put(name, Optional.of(build)));
        Map<String, Condition> conditions =
                new TableSurvey(broker).of(converted).join();
        List<Summary> all = new ArrayList<>();
        for (Map.Entry<String, Optional<StoredBuild>> build : builds.entrySet()) {
            all.add(summary(
                    build.getKey(), read(build.getValue()), Optional.ofNullable(conditions.get(build.getKey()))));
        }
        return new TableMessages.All(all);
    }

    /** Describes a table, with the address of the catalog for the clients of a listener. */
    Description describe(Access access, String listener, String given) throws IOException {
        String topicName = Tables.topicOf(given);
        // The names of columns can come from the content of records.
        boolean mayRead = access.quietly().allowsTopic(Operation.READ, topicName);
        if (!access.allowsTopic(Operation.DESCRIBE, topicName)) {
            throw AdminException.denied("you may not describe topic '" + topicName + "'");
        }
        TableStore store = tables.requireStore();
        Optional<StoredBuild> build = tables.find(given);
        boolean isServing = given.equals(topicName)
                || (build.isPresent()
                        && tables.find(topicName).map(StoredBuild::number).equals(build.map(StoredBuild::number)));
        String name = isServing ? topicName : given;
        Optional<TopicInfo> topic = converted(name);
        if (build.isEmpty() && topic.isEmpty()) {
            throw AdminException.notFound("there is no table '" + given + "'"
                    + (broker.image().topic(given).isPresent()
                            ? "; to create it, run 'barnabas topic alter " + given
                                    + " --config remote.storage.enable=true --config table.mode=append'"
                            : "; 'barnabas table list' shows the tables"));
        }
        Stored stored = read(build);
        Optional<Condition> condition = Optional.ofNullable(
                new TableSurvey(broker).of(topic.stream().toList()).join().get(name));
        Optional<TopicInfo> followed = topic.filter(found -> follows(stored, found));
        return new Description(
                summary(name, stored, condition),
                condition
                        .filter(_ -> followed.isPresent())
                        .map(Condition::completeMs)
                        .orElse(0L),
                stored.state().map(state -> partitions(state, followed)).orElse(List.of()),
                stored.state()
                        .filter(_ -> mayRead)
                        .map(state -> state.columns().typesByPath())
                        .orElse(Map.of()),
                build.map(found -> store.locationOf(found.directory())).orElse(""),
                catalog(listener),
                stored.state().filter(this::isOfDeletedTopic).isPresent(),
                build.isEmpty() ? null : details(stored, mayRead, topic));
    }

    /** @param topic empty unless it is converted to this build */
    private TableMessages.Details details(Stored stored, boolean mayRead, Optional<TopicInfo> topic)
            throws IOException {
        Optional<TableState> state = stored.state();
        Optional<StoredBuild> staged = topic.isEmpty()
                ? Optional.empty()
                : tables.requireStore().lineup(topic.get().name()).staged().filter(this::isRebuilding);
        return new TableMessages.Details(
                state.map(found -> found.keepsLatest() ? TopicConfigs.TABLE_LATEST : TopicConfigs.TABLE_APPEND)
                        .orElse(""),
                state.filter(_ -> mayRead)
                        .map(found -> found.columns().fieldsByPath())
                        .orElse(Map.of()),
                state.map(found -> notices(found, topic.filter(_ -> mayRead))).orElse(List.of()),
                !stored.problem().isEmpty()
                        || (topic.isPresent() && state.filter(this::isBeyondLog).isPresent()),
                staged.isEmpty() ? null : summary(Tables.nameOf(staged.get()), read(staged), Optional.empty()));
    }

    /** @param topic empty if its {@code table.columns} does not apply, or the user may not learn the names of fields */
    private List<String> notices(TableState state, Optional<TopicInfo> topic) {
        List<String> notices = new ArrayList<>();
        if (TableSetup.erasures(broker.image()).containsValue(state.topic())) {
            notices.add("may still have files with erased rows, because an erasure is not finished");
        }
        state.noticesSince(0).forEach(notice -> notices.add(notice.text(state.topic())));
        topic.filter(_ -> state.totals().rows() > 0).stream()
                .flatMap(found -> JsonTypes.parse(TopicConfigs.TABLE_COLUMNS.in(found.configs())).keySet().stream())
                .filter(path -> !state.columns().hasField(path))
                .sorted()
                .forEach(path -> notices.add("has no field '" + path
                        + "', which table.columns names; a path has the names in the JSON, not those of the columns"));
        return notices;
    }

    /** Whether a table may have rows whose records are no longer in the log. */
    private boolean isBeyondLog(TableState state) {
        List<TopicPartition> ids = state.positions().keySet().stream()
                .map(partition -> new TopicPartition(state.topic(), partition))
                .toList();
        PartitionEnds leaders = new PartitionEnds(broker);
        var starts = leaders.starts(ids);
        var ends = leaders.atLeaders(ids);
        return !state.divergence().isEmpty()
                || ids.stream().anyMatch(id -> {
                    TableState.Position position =
                            Objects.requireNonNull(state.positions().get(id.partition()));
                    return Math.min(position.nextOffset(), starts.join().getOrDefault(id, 0L)) > position.firstOffset()
                            || ends.join().getOrDefault(id, Long.MAX_VALUE) < position.nextOffset();
                });
    }

    /** Whether a build that was made to replace another is still converted, and can do so. */
    boolean isRebuilding(StoredBuild staged) {
        Stored stored = read(Optional.of(staged));
        return converted(staged.topic())
                .filter(topic -> staged.hint().equals(TableStore.REQUESTED)
                        || (follows(stored, topic)
                                && stored.state()
                                        .filter(state -> state.hasMode(TopicConfigs.TABLE_MODE.in(topic.configs()))
                                                && state.divergence().isEmpty())
                                        .isPresent()))
                .isPresent();
    }

    /** Returns the stage of a build if it is being made to replace another. */
    private Optional<Stage> stageOf(String name, Stored stored) throws IOException {
        if (stored.build().isEmpty() || name.equals(stored.build().get().topic())) {
            return Optional.empty();
        }
        StoredBuild build = stored.build().get();
        TableStore store = tables.requireStore();
        return store.lineup(build.topic())
                        .staged()
                        .filter(staged -> staged.number() == build.number() && isRebuilding(staged))
                        .isPresent()
                ? Optional.of(store.stage(build))
                : Optional.empty();
    }

    private boolean isOfDeletedTopic(TableState state) {
        return broker.image()
                .topic(state.topic())
                .filter(topic -> StorageLayout.isDirectoryOf(topic, state.source()))
                .isEmpty();
    }

    private Optional<TopicInfo> converted(String name) {
        return broker.image().topic(name).filter(topic -> TableSetup.isConverted(topic.configs()));
    }

    private boolean follows(Stored stored, TopicInfo topic) {
        return stored.state().isPresent()
                && StorageLayout.directoryOf(broker.image(), topic)
                        .equals(stored.state().map(TableState::source));
    }

    private Stored read(Optional<StoredBuild> build) {
        if (build.isEmpty()
                || List.of(TableStore.REQUESTED, TableStore.DELETING)
                        .contains(build.get().hint())) {
            return new Stored(build, Optional.empty(), "");
        }
        reading.acquireUninterruptibly();
        try {
            return new Stored(build, Optional.of(tables.requireStore().state(build.get())), "");
        } catch (IOException e) {
            return new Stored(build, Optional.empty(), "the table cannot be read: " + Causes.message(e));
        } finally {
            reading.release();
        }
    }

    private Summary summary(String name, Stored stored, Optional<Condition> condition) throws IOException {
        Optional<TopicInfo> topic = converted(name);
        String problem = stored.state().map(TableState::divergence).orElse(stored.problem());
        String state;
        if (stored.build()
                .filter(build -> build.hint().equals(TableStore.DELETING))
                .isPresent()) {
            state = "deleting";
            problem = "its deletion is not finished; run 'barnabas table delete " + name + "' again";
        } else if (!problem.isEmpty()) {
            state = "stopped";
        } else if (stageOf(name, stored).orElse(null) instanceof Stage stage) {
            boolean waits = stage.step() == Stage.Step.UNCONFIRMED;
            state = waits ? "unconfirmed" : "rebuilding";
            problem = waits ? stage.lack(Tables.topicOf(name)) : "";
        } else if (topic.isEmpty()) {
            state = "off";
        } else {
            problem = condition
                    .map(Condition::problem)
                    .orElse("the leader of " + name + ":0 converts the topic, and has not reported on it yet");
            state = problem.isEmpty() && follows(stored, topic.get()) ? "converting" : "waiting";
        }
        return new Summary(
                name,
                stored.build().map(StoredBuild::number).orElse(0),
                state,
                problem,
                stored.state().map(TableState::totals).orElse(Totals.NONE),
                stored.state().map(TableState::updatedMs).orElse(0L));
    }

    private List<TableMessages.Partition> partitions(TableState state, Optional<TopicInfo> followed) {
        List<TopicPartition> ids = followed.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> new TopicPartition(state.topic(), partition.partition()))
                .toList();
        Map<TopicPartition, Long> ends =
                new PartitionEnds(broker).atLeaders(ids).join();
        Map<Integer, TableState.Position> positions = new TreeMap<>(state.positions());
        ids.forEach(id -> positions.putIfAbsent(id.partition(), TableState.Position.at(0, 0)));
        List<TableMessages.Partition> partitions = new ArrayList<>();
        positions.forEach((partition, position) -> partitions.add(new TableMessages.Partition(
                partition,
                position.firstOffset(),
                position.nextOffset(),
                ends.get(new TopicPartition(state.topic(), partition)),
                position.gaps())));
        return partitions;
    }

    private String catalog(String listener) {
        return http.map(site -> {
                    HostPort address = site.address();
                    String advertised = broker.image().node(broker.nodeId()).stream()
                            .flatMap(node -> NodeEndpoints.of(node, listener).stream())
                            .map(Endpoint::host)
                            .findFirst()
                            .orElse("localhost");
                    return (site.isEncrypted() ? "https://" : "http://")
                            + (address.isWildcard() ? address.withHost(advertised) : address)
                            + CatalogRoute.PATH;
                })
                .orElse("");
    }
}
