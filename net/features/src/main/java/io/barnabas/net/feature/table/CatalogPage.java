package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.http.CatalogRoute;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** The reading part of Iceberg's REST catalog. Its one namespace has the tables of the topics that the user may read. */
final class CatalogPage implements Page {
    static final String NAMESPACE = "topics";

    private static final String NO_TABLE = "NoSuchTableException";
    private static final String ROOT = CatalogRoute.PATH + "/v1/";
    private static final List<String> ENDPOINTS = List.of(
            "GET /v1/{prefix}/namespaces",
            "GET /v1/{prefix}/namespaces/{namespace}",
            "GET /v1/{prefix}/namespaces/{namespace}/tables",
            "GET /v1/{prefix}/namespaces/{namespace}/tables/{table}");

    private final BrokerView broker;
    private final Tables tables;
    private final AccessControl control;

    /** Bounds the metadata in the heap. */
    private final Semaphore turns = new Semaphore(4, true);

    CatalogPage(BrokerView broker, Tables tables, AccessControl control) {
        this.broker = broker;
        this.tables = tables;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        if (!request.method().equals(HttpMethod.GET)) {
            throw new RefusedException(406, "this catalog is read-only; the cluster alone writes its tables");
        }
        List<String> path = request.path().startsWith(ROOT)
                ? List.of(request.path().substring(ROOT.length()).split("/"))
                : List.of();
        if (path.equals(List.of("config"))) {
            return json(Map.of("defaults", Map.of(), "overrides", Map.of(), "endpoints", ENDPOINTS));
        } else if (path.equals(List.of("namespaces"))) {
            Optional<String> parent = request.query("parent");
            return parent.filter(name -> !name.equals(NAMESPACE)).isPresent()
                    ? noNamespace(parent.get())
                    : json(Map.of("namespaces", parent.isPresent() ? List.of() : List.of(List.of(NAMESPACE))));
        } else if (path.size() < 2
                || path.size() > 4
                || !path.getFirst().equals("namespaces")
                || (path.size() > 2 && !path.get(2).equals("tables"))) {
            throw new RefusedException(404, "there is nothing at " + request.path());
        } else if (!path.get(1).equals(NAMESPACE)) {
            // Spark tries the last name as a table, to see whether the one before is a table with metadata tables.
            return path.size() == 4 ? noTable(path.get(1) + "." + path.get(3)) : noNamespace(path.get(1));
        }
        try {
            return switch (path.size()) {
                case 2 -> json(Map.of("namespace", List.of(NAMESPACE), "properties", Map.of()));
                case 3 -> list(request.access(control).quietly());
                default -> load(request, path.get(3));
            };
        } catch (IOException e) {
            throw new RefusedException(503, "the tables cannot be read: " + Causes.message(e));
        }
    }

    private Reply list(Access access) throws IOException {
        List<Map<String, Object>> identifiers =
                tables.all(topic -> access.allowsTopic(Operation.READ, topic)).entrySet().stream()
                        .filter(table -> table.getValue().isReadable())
                        .map(table -> Map.<String, Object>of("namespace", List.of(NAMESPACE), "name", table.getKey()))
                        .toList();
        return json(Map.of("identifiers", identifiers));
    }

    /** Passes the stored metadata on without parsing it. */
    private Reply load(PageRequest request, String name) throws RefusedException, IOException {
        String topic = Tables.topicOf(name);
        if (!request.access(control).allowsTopic(Operation.READ, topic)) {
            throw new RefusedException(403, request.principal() + " may not read topic '" + topic + "'");
        }
        Optional<StoredBuild> found = tables.find(name).filter(StoredBuild::isReadable);
        if (found.isEmpty()) {
            boolean isComing = broker.image()
                    .topic(name)
                    .filter(info -> TableSetup.isConverted(info.configs()))
                    .isPresent();
            return isComing
                    ? CatalogRoute.refusal(
                            404,
                            NO_TABLE,
                            "table " + name + " is not made yet; 'barnabas table verify " + name + "' waits for it")
                    : noTable(NAMESPACE + "." + name);
        }
        TableStore store = tables.requireStore();
        String key = found.get().metadataKey();
        // Once the answer has begun, a failure can no longer be explained.
        store.objects().read(key, 0, 1, OutputStream.nullOutputStream());
        Map<String, String> config = TableSetup.url(broker.image())
                .map(url -> StorageUrl.parse(url).readerSettings())
                .orElse(Map.of());
        String head = "{\"metadata-location\":" + ReportJson.write(store.locationOf(key)) + ",\"config\":"
                + ReportJson.write(config) + ",\"metadata\":";
        return new Reply.Document("application/json", turns, out -> {
            out.write(head.getBytes(StandardCharsets.UTF_8));
            Channels.newChannel(out).write(store.metadata(found.get()));
            out.write('}');
        });
    }

    private static Reply noNamespace(String name) {
        return CatalogRoute.refusal(
                404,
                "NoSuchNamespaceException",
                "there is no namespace '" + name + "'; all tables are in " + NAMESPACE);
    }

    private static Reply noTable(String name) {
        return CatalogRoute.refusal(
                404,
                NO_TABLE,
                "there is no table " + name + "; 'barnabas table list' shows those in the namespace " + NAMESPACE);
    }

    private static Reply json(Object document) {
        return Reply.json(ReportJson.write(document));
    }
}
