package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.feature.table.shared.ConverterMessages.Places;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds tables by their names: {@code TOPIC} for the build that serves, and {@code TOPIC@N} for any. Methods wait for the store. */
final class Tables {
    private static final char SEPARATOR = '@';

    private final BrokerView broker;
    private @Nullable Opened opened;

    private record Opened(Places places, TableStore store) {}

    Tables(BrokerView broker) {
        this.broker = broker;
    }

    /** Returns the store; empty if the cluster has none. */
    synchronized Optional<TableStore> store() {
        Optional<Places> places = ConverterOrders.places(broker.image());
        if (places.isEmpty()) {
            return Optional.empty();
        } else if (opened == null || !opened.places().equals(places.get())) {
            opened = new Opened(
                    places.get(),
                    TableStore.open(
                            StorageUrl.parse(places.get().tableUrl()),
                            places.get().storageId()));
        }
        return Optional.of(opened.store());
    }

    TableStore requireStore() {
        return store().orElseThrow(() -> AdminException.notFound("the cluster has no tables; first run 'barnabas config"
                + " set nodes storage.url=URL table.url=URL', with two buckets or directories"));
    }

    static String topicOf(String table) {
        int at = table.indexOf(SEPARATOR);
        return at < 0 ? table : table.substring(0, at);
    }

    static String nameOf(StoredBuild build) {
        return build.topic() + SEPARATOR + build.number();
    }

    Optional<StoredBuild> find(String table) throws IOException {
        String topic = topicOf(table);
        Optional<TableStore> store = store();
        if (store.isEmpty() || TopicNames.validationError(topic).isPresent()) {
            return Optional.empty();
        }
        return table.equals(topic)
                ? store.get().lineup(topic).serving()
                : store.get().builds(topic).stream()
                        .filter(build -> table.equals(nameOf(build)))
                        .findFirst();
    }

    /** Returns the builds of a topic by name, the serving one first. */
    private static Map<String, StoredBuild> named(TableStore store, String topic) throws IOException {
        TableStore.Lineup lineup = store.lineup(topic);
        Map<String, StoredBuild> named = new LinkedHashMap<>();
        lineup.serving().ifPresent(build -> named.put(topic, build));
        lineup.all().stream()
                .filter(build -> !named.containsValue(build))
                .forEach(build -> named.put(nameOf(build), build));
        return named;
    }

    List<String> namesOf(TopicInfo topic) throws IOException {
        List<String> names = new ArrayList<>();
        Optional<TableStore> store = store();
        if (store.isPresent()) {
            names.addAll(named(store.get(), topic.name()).keySet());
        }
        return names.isEmpty() && TableSetup.isConverted(topic.configs()) ? List.of(topic.name()) : names;
    }

    /** Returns the builds of some topics by name. */
    Map<String, StoredBuild> all(Predicate<String> topics) throws IOException {
        Map<String, StoredBuild> all = new LinkedHashMap<>();
        Optional<TableStore> store = store();
        if (store.isPresent()) {
            for (String topic : store.get().topics()) {
                all.putAll(topics.test(topic) ? named(store.get(), topic) : Map.of());
            }
        }
        return all;
    }
}
