package io.barnabas.net.schema.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Answers the requests below {@code /config} and {@code /mode}, of subjects and of contexts. */
final class SettingRoutes {
    private static final String REQUESTED_LEVEL = "compatibility";

    /** The fields of a config. Those that have no effect here are kept for a registry that takes the topic over. */
    private static final List<String> FIELDS = List.of(
            Config.ALIAS,
            "aliasForDeks",
            "normalize",
            "validateFields",
            "validateNewSchemas",
            "validateRules",
            Config.LEVEL,
            "compatibilityPolicy",
            "compatibilityGroup",
            "defaultMetadata",
            "overrideMetadata",
            "defaultRuleSet",
            "overrideRuleSet");

    private SettingRoutes() {}

    /** Returns the subject or context of the path; every user may read the settings of a context. */
    private static Subject readable(Call call) {
        Subject scope = call.qualify(call.part("subject"));
        if (!scope.isContext()) {
            call.permissions().require(Rights.Action.DESCRIBE, scope);
        }
        return scope;
    }

    /** Whether a scope has settings even when none were made. */
    private static boolean isTop(Subject scope) {
        return scope.toString().isEmpty() || scope.equals(Subject.GLOBAL);
    }

    /** Lists the subjects and contexts that have a config or a mode, also those without versions. Confluent has no such request. */
    static JsonNode configured(Call call) {
        return call.page(Stream.of(RecordKeys.CONFIG, RecordKeys.MODE)
                .flatMap(type -> call.image().values(RecordKeys.prefix(type)))
                .map(value -> Subject.parse(Json.text(value, "subject")))
                .filter(scope -> scope.isContext() || call.permissions().mayRead(scope))
                .map(Subject::toString)
                .distinct()
                .sorted());
    }

    /** Lists what the user may do with a subject or a context, so that a tool can ask before its first change. Only in Barnabas. */
    static JsonNode rights(Call call) {
        Subject scope = call.qualify(call.text("subject"));
        return Json.of(Stream.of(Rights.Action.values())
                .filter(action -> call.permissions().allows(action, scope))
                .map(Rights.Action::name)
                .toList());
    }

    static JsonNode config(Call call) {
        Subject scope = readable(call);
        Config config = Config.of(call.image(), scope);
        if (call.flag("defaultToGlobal") || isTop(scope)) {
            return config.fields();
        }
        return Config.own(call.image(), scope)
                .orElseThrow(
                        () -> RegistryError.CONFIG_NOT_SET.because("Subject '" + scope + "' has no config of its own."))
                .put(Config.LEVEL, config.level().name());
    }

    static JsonNode updateConfig(Call call) {
        Subject scope = configurable(call);
        ObjectNode request = call.body();
        if (request.has(REQUESTED_LEVEL)) {
            request.set(Config.LEVEL, request.get(REQUESTED_LEVEL));
        }
        if (request.retain(FIELDS).isEmpty()) {
            throw RegistryError.INVALID_LEVEL.because(
                    "The request sets nothing; expected {\"compatibility\":\"FULL\"} or another config field.");
        }
        if (request.hasNonNull(Config.LEVEL)) {
            request.put(
                    Config.LEVEL,
                    Compatibility.named(Json.text(request, Config.LEVEL))
                            .orElseThrow(() ->
                                    RegistryError.INVALID_LEVEL.because("Invalid compatibility level; expected one of "
                                            + Arrays.toString(Compatibility.values()) + "."))
                            .name());
        }
        if (Json.text(request, "compatibilityPolicy").equalsIgnoreCase("LOGICAL")) {
            throw RegistryError.INVALID_LEVEL.because(
                    "The compatibility of logical types for Flink and Iceberg is not checked here.");
        }
        Annotations.of(request, "default").checked();
        Annotations.of(request, "override").checked();
        ObjectNode fields = Config.own(call.image(), scope).orElseGet(Json::object);
        fields.setAll(request);
        fields.removeNulls();
        call.draft()
                .put(
                        RecordKeys.of(RecordKeys.CONFIG, scope),
                        RecordKeys.withSubject(Json.object(), scope).setAll(fields));
        return fields.has(Config.LEVEL) ? fields.set(REQUESTED_LEVEL, fields.remove(Config.LEVEL)) : fields;
    }

    static JsonNode deleteConfig(Call call) {
        Subject scope = configurable(call);
        if (!isTop(scope) && Config.own(call.image(), scope).isEmpty()) {
            throw Call.notFound(scope);
        }
        JsonNode before = config(call);
        call.draft().remove(RecordKeys.of(RecordKeys.CONFIG, scope));
        return before;
    }

    private static Subject configurable(Call call) {
        Subject scope = call.qualify(call.part("subject"));
        Candidate.requireValid(scope);
        call.permissions().require(Rights.Action.ALTER_CONFIGS, scope);
        Mode.requireWritable(call.image(), scope);
        return scope;
    }

    static JsonNode mode(Call call) {
        Subject scope = readable(call);
        return json(
                call.flag("defaultToGlobal") || isTop(scope)
                        ? Mode.of(call.image(), scope)
                        : Mode.own(call.image(), scope)
                                .orElseThrow(() -> RegistryError.MODE_NOT_SET.because(
                                        "Subject '" + scope + "' has no mode of its own.")));
    }

    /** Sets a mode. That takes rights on the cluster, since an import chooses ids, which all subjects share. */
    static JsonNode updateMode(Call call) {
        Subject scope = call.qualify(call.part("subject"));
        Candidate.requireValid(scope);
        call.permissions().require(Rights.Action.ALTER_CONFIGS, scope.parent());
        Mode mode = Mode.named(Json.text(call.body(), "mode"))
                .filter(named -> named != Mode.FORWARD || scope.equals(Subject.GLOBAL))
                .orElseThrow(() -> RegistryError.INVALID_MODE.because(
                        "Invalid mode; expected READWRITE, READONLY, READONLY_OVERRIDE or IMPORT."));
        if (mode == Mode.IMPORT && Mode.of(call.image(), scope) != Mode.IMPORT && !call.flag("force")) {
            List<RegisteredSchema> versions = call.image().versionsUnder(scope);
            if (!versions.stream().allMatch(RegisteredSchema::deleted)) {
                throw RegistryError.NOT_PERMITTED.because(
                        "The registry already has schemas; use force=true to import in addition to them.");
            }
            Deletions.requireUnreferenced(call, versions, true);
            Deletions.purge(call.draft(), versions);
        }
        call.draft().put(RecordKeys.of(RecordKeys.MODE, scope), RecordKeys.withSubject(json(mode), scope));
        return json(mode);
    }

    static JsonNode deleteMode(Call call) {
        Subject scope = call.qualify(call.part("subject"));
        call.permissions().require(Rights.Action.ALTER_CONFIGS, scope.parent());
        if (!isTop(scope) && Mode.own(call.image(), scope).isEmpty() && !call.flag("recursive")) {
            throw Call.notFound(scope);
        }
        Mode before = Mode.own(call.image(), scope).orElse(Mode.of(call.image(), scope));
        call.draft().remove(RecordKeys.of(RecordKeys.MODE, scope));
        if (call.flag("recursive")) {
            call.image()
                    .values(RecordKeys.prefix(RecordKeys.MODE))
                    .map(value -> Subject.parse(Json.text(value, "subject")))
                    .filter(subject -> subject.parent().equals(scope))
                    .forEach(subject -> call.draft().remove(RecordKeys.of(RecordKeys.MODE, subject)));
        }
        return json(before);
    }

    private static ObjectNode json(Mode mode) {
        return Json.object().put("mode", mode.name());
    }
}
