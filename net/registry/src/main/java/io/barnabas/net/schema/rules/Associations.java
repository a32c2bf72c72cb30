package io.barnabas.net.schema.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Answers the requests below {@code /associations}. An association tells serializers which subject holds the keys or the
 * values of a topic. A weak one points at any subject; a strong one owns its subject, and is deleted together with it.
 */
final class Associations {
    private static final String NAME = "resourceName";
    private static final String NAMESPACE = "resourceNamespace";
    private static final String ID = "resourceId";
    private static final String RESOURCE_TYPE = "resourceType";
    private static final String TYPE = "associationType";
    private static final String SUBJECT = "subject";
    private static final String LIFECYCLE = "lifecycle";
    private static final String STRONG = "STRONG";
    private static final String TOPIC = "topic";

    /** The name or namespace that matches all. */
    private static final String ANY = "-";

    private Associations() {}

    private static Stream<ObjectNode> where(RegistryImage image, String field, String value) {
        return image.values(
                        field.equals(NAME)
                                ? RecordKeys.associationsOf(value)
                                : RecordKeys.prefix(RecordKeys.ASSOCIATION))
                .filter(one -> Json.text(one, field).equals(value));
    }

    static List<ObjectNode> ofSubject(RegistryImage image, Subject subject) {
        return where(image, SUBJECT, subject.toString()).toList();
    }

    /** Returns the subjects that are associated with the keys or the values of a topic. */
    static List<Subject> subjectsOf(RegistryImage image, String clusterId, String topic, String type) {
        return inForce(where(image, NAME, topic), clusterId)
                .filter(one -> Json.text(one, TYPE).equals(type)
                        && Json.text(one, RESOURCE_TYPE).equals(TOPIC))
                .map(Associations::subject)
                .toList();
    }

    /**
     * Selects the associations that hold for the topics of this cluster, for serializers and for validation alike. The namespace
     * of an association is a cluster id, and a registry that was copied, imported or restored has those of the earlier cluster.
     * So where a topic has none in this cluster's namespace, the newest one of another namespace holds.
     */
    private static Stream<ObjectNode> inForce(Stream<ObjectNode> associations, String clusterId) {
        Comparator<ObjectNode> precedence = Comparator.comparing(
                        (ObjectNode one) -> Json.text(one, NAMESPACE).equals(clusterId))
                .thenComparing(one -> Json.text(one, NAMESPACE).equals(ANY))
                .thenComparing(one -> one.path("createTs").asLong());
        Map<List<String>, ObjectNode> chosen = new LinkedHashMap<>();
        associations.forEach(one -> chosen.merge(
                List.of(Json.text(one, NAME), Json.text(one, RESOURCE_TYPE), Json.text(one, TYPE)),
                one,
                BinaryOperator.maxBy(precedence)));
        return chosen.values().stream();
    }

    static JsonNode bySubject(Call call) {
        return list(call, ofSubject(call.image(), call.subject()).stream());
    }

    static JsonNode byId(Call call) {
        return list(call, where(call.image(), ID, call.part("id")));
    }

    static JsonNode byName(Call call) {
        return list(call, named(call, call.part("namespace"), call.part("name")));
    }

    private static Stream<ObjectNode> named(Call call, String namespace, String name) {
        Stream<ObjectNode> all = name.equals(ANY)
                ? call.image().values(RecordKeys.prefix(RecordKeys.ASSOCIATION))
                : where(call.image(), NAME, call.governingTopic(name));
        if (namespace.isEmpty() || namespace.equals(ANY)) {
            return all;
        }
        return namespace.equals(call.clusterId())
                ? inForce(all, namespace)
                : all.filter(one -> Json.text(one, NAMESPACE).equals(namespace));
    }

    private static JsonNode list(Call call, Stream<ObjectNode> found) {
        return call.page(select(call, found, call.values(TYPE), call.text(LIFECYCLE))
                .filter(one -> call.values(RESOURCE_TYPE).stream().allMatch(Json.text(one, RESOURCE_TYPE)::equals))
                .map(one -> one.deepCopy().without("tenant")));
    }

    private static Stream<ObjectNode> select(
            Call call, Stream<ObjectNode> found, List<String> types, String lifecycle) {
        return found.filter(one -> types.isEmpty() || types.contains(Json.text(one, TYPE)))
                .filter(one -> lifecycle.isEmpty() || lifecycle.equalsIgnoreCase(Json.text(one, LIFECYCLE)))
                .filter(one -> call.permissions().mayRead(governing(one)));
    }

    /** Returns a subject for which the ACLs of the association's topic hold. */
    private static Subject governing(JsonNode association) {
        return new Subject(Subject.DEFAULT_CONTEXT, Json.text(association, NAME) + "-value");
    }

    private static Subject subject(JsonNode association) {
        return Subject.parse(Json.text(association, SUBJECT));
    }

    static JsonNode create(Call call) {
        return write(call, call.body(), false);
    }

    static JsonNode upsert(Call call) {
        return write(call, call.body().put(ID, call.part("id")), true);
    }

    private static JsonNode write(Call call, ObjectNode request, boolean upsert) {
        if (request.path("associations").isEmpty()) {
            throw invalid("associations", "must not be empty");
        }
        request.path("associations").forEach(info -> write(call, request, info, upsert));
        return response(call, request, where(call.image(), ID, Json.text(request, ID)), true);
    }

    private static void write(Call call, JsonNode resource, JsonNode info, boolean upsert) {
        ObjectNode wanted = association(call, resource, info);
        Subject subject = subject(wanted);
        call.permissions().require(Rights.Action.ALTER_CONFIGS, governing(wanted));
        call.permissions().require(Rights.Action.ALTER_CONFIGS, subject);
        Mode.requireWritable(call.image(), subject);
        Optional<ObjectNode> old = where(call.image(), ID, Json.text(wanted, ID))
                .filter(one -> one.path(TYPE).equals(wanted.path(TYPE)))
                .findFirst();
        if (old.isPresent()
                && !Stream.of(NAME, SUBJECT, LIFECYCLE)
                        .allMatch(field -> old.get().path(field).equals(wanted.path(field)))) {
            throw upsert
                    ? invalid(SUBJECT, "and lifecycle cannot be changed; delete the association first")
                    : RegistryError.RESOURCE_ASSOCIATED.because(
                            "'" + Json.text(wanted, NAME) + "' already has an association of this type.");
        }
        if (info.hasNonNull("schema")) {
            new Candidate(
                            call,
                            subject,
                            info.path("schema"),
                            info.path("normalize").asBoolean())
                    .register(false);
        }
        if (old.isEmpty()) {
            requireFree(call, subject, isStrong(wanted));
            String key = RecordKeys.association(wanted);
            String seed = key + call.draft().nowMs();
            call.draft()
                    .put(
                            key,
                            wanted.put(
                                    "guid",
                                    UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                                            .toString()));
        }
    }

    /** Returns the association that a request asks for, with its defaults. */
    private static ObjectNode association(Call call, JsonNode resource, JsonNode info) {
        ObjectNode association = Json.object().put("tenant", RecordKeys.TENANT);
        for (String field : List.of(NAME, NAMESPACE, ID)) {
            if (Json.text(resource, field).isEmpty() && !(field.equals(ID) && call.flag("dryRun"))) {
                throw invalid(field, "is missing");
            }
            association.put(field, Json.text(resource, field));
        }
        String type = oneOf(info, TYPE, "value", "key");
        boolean strong = (info.hasNonNull("schema")
                        ? oneOf(info, LIFECYCLE, STRONG)
                        : oneOf(info, LIFECYCLE, "WEAK", STRONG))
                .equals(STRONG);
        if (!strong && Json.text(info, SUBJECT).isEmpty()) {
            throw invalid(SUBJECT, "is missing");
        }
        Subject subject = Json.text(info, SUBJECT).isEmpty()
                ? new Subject("." + Json.text(resource, NAMESPACE), Json.text(resource, NAME) + "-" + type)
                : call.text("context").isEmpty()
                        ? call.qualify(Json.text(info, SUBJECT))
                        : Subject.parse(Json.text(info, SUBJECT), Subject.parseContext(call.text("context")));
        return association
                .put(RESOURCE_TYPE, oneOf(resource, RESOURCE_TYPE, TOPIC))
                .put(TYPE, type)
                .put(SUBJECT, Config.unaliased(call.image(), subject).toString())
                .put(LIFECYCLE, strong ? STRONG : "WEAK")
                .put("frozen", strong)
                .put("createTs", call.draft().nowMs());
    }

    /** Returns a field that has one of some values, the first by default. */
    private static String oneOf(JsonNode json, String field, String... allowed) {
        String given = Json.text(json, field);
        return Stream.of(allowed)
                .filter(value -> given.isEmpty() || value.equalsIgnoreCase(given))
                .findFirst()
                .orElseThrow(() -> invalid(field, "must be " + String.join(" or ", allowed)));
    }

    private static void requireFree(Call call, Subject subject, boolean strong) {
        if (call.schemas().active(subject).isEmpty()) {
            throw RegistryError.NO_ACTIVE_VERSION.because("Subject '" + subject + "' has no version.");
        }
        List<ObjectNode> others = ofSubject(call.image(), subject);
        if (strong && !others.isEmpty()) {
            throw RegistryError.SUBJECT_ASSOCIATED.because("Subject '" + subject + "' already has an association.");
        }
        if (others.stream().anyMatch(Associations::isStrong)) {
            throw RegistryError.SUBJECT_STRONGLY_ASSOCIATED.because(
                    "Subject '" + subject + "' has a strong association.");
        }
    }

    private static boolean isStrong(JsonNode association) {
        return Json.text(association, LIFECYCLE).equals(STRONG);
    }

    static JsonNode delete(Call call) {
        delete(call, call.part("id"), call.values(TYPE), call.flag("cascadeLifecycle"));
        return RegistryApi.NO_CONTENT;
    }

    private static void delete(Call call, String id, List<String> types, boolean cascade) {
        for (ObjectNode one :
                select(call, where(call.image(), ID, id), types, "").toList()) {
            call.permissions().require(Rights.Action.ALTER_CONFIGS, governing(one));
            Mode.requireWritable(call.image(), subject(one));
            if (one.path("frozen").asBoolean() && !cascade) {
                throw RegistryError.ASSOCIATION_FROZEN.because(
                        "The association is frozen; cascadeLifecycle=true deletes it with subject '" + subject(one)
                                + "'.");
            }
            call.draft().remove(RecordKeys.association(one));
            if (cascade && isStrong(one) && !Mode.of(call.image(), subject(one)).imports()) {
                Deletions.subject(call, subject(one), false);
                Deletions.subject(call, subject(one), true);
            }
        }
    }

    static JsonNode batchGet(Call call) {
        return batch(call, request -> {
            Stream<ObjectNode> found = Json.text(request, ID).isEmpty()
                    ? named(call, Json.text(request, NAMESPACE), Json.text(request, NAME))
                    : where(call.image(), ID, Json.text(request, ID));
            List<String> types = request.path("associationTypes")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
            return response(
                    call,
                    request,
                    select(call, found, types, Json.text(request, LIFECYCLE)),
                    call.flag("includeSchemas"));
        });
    }

    static JsonNode batchMutate(Call call) {
        return batch(call, request -> {
            for (JsonNode step : request.path("associations")) {
                String operation = oneOf(step, "opType", "CREATE", "UPSERT", "DELETE");
                if (operation.equals("DELETE")) {
                    delete(
                            call,
                            Json.text(request, ID),
                            List.of(oneOf(step, TYPE, "value", "key")),
                            step.path("cascadeLifecycle").asBoolean());
                } else {
                    write(call, request, step, operation.equals("UPSERT"));
                }
            }
            return response(call, request, where(call.image(), ID, Json.text(request, ID)), true);
        });
    }

    /** Answers each request of a batch; one that is refused changes nothing, and does not stop the others. */
    private static JsonNode batch(Call call, UnaryOperator<JsonNode> answer) {
        ObjectNode response = Json.object();
        ArrayNode results = response.putArray("results");
        for (JsonNode request : call.body().path("requests")) {
            ObjectNode result = results.addObject();
            try {
                result.set("result", call.draft().attempt(() -> answer.apply(request)));
            } catch (RegistryException e) {
                result.set("error", e.json());
            }
        }
        return response;
    }

    private static JsonNode response(Call call, JsonNode request, Stream<ObjectNode> found, boolean withSchemas) {
        List<ObjectNode> associations = select(call, found, List.of(), "").toList();
        ObjectNode response = Json.object();
        for (String field : List.of(NAME, NAMESPACE, ID, RESOURCE_TYPE)) {
            response.set(field, (associations.isEmpty() ? request : associations.getFirst()).get(field));
        }
        ArrayNode list = response.removeNulls().putArray("associations");
        for (ObjectNode one : associations) {
            ObjectNode info = one.deepCopy().retain(SUBJECT, TYPE, LIFECYCLE, "frozen");
            call.schemas()
                    .get(new SubjectVersion(subject(one), SubjectVersion.LATEST))
                    .filter(latest -> withSchemas && call.permissions().mayRead(latest.key()))
                    .ifPresent(latest -> info.set("schema", latest.json()));
            list.add(info);
        }
        return response;
    }

    private static RegistryException invalid(String field, String validationError) {
        return RegistryError.INVALID_ASSOCIATION.because(
                "Invalid association: '" + field + "' " + validationError + ".");
    }
}
