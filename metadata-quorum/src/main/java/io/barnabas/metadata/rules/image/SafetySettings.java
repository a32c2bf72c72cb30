package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StoredJson;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PMap;

/**
 * The settings in which levels up to 10 store the parts of the {@link SafetyState}. At those levels the image keeps them as they were
 * written, because the nodes of release 0.4.0 must reach the same results. From level 11 on it has only the typed state.
 */
public enum SafetySettings {
    DIFFERING_REPLICAS(new ConfigResource.Node(-1)),
    REDRIVES(new ConfigResource.Node(-160)),
    STUCK_LETTERS(new ConfigResource.Node(-161)),
    CLAIM(new ConfigResource.Storage()),
    RECOVERY(new ConfigResource.Recovery());

    public static final String CLAIM_KEY = "claim";

    private final ConfigResource resource;

    SafetySettings(ConfigResource resource) {
        this.resource = resource;
    }

    public ConfigResource resource() {
        return resource;
    }

    static Optional<SafetySettings> at(ConfigResource resource) {
        return Stream.of(values())
                .filter(part -> part.resource.equals(resource))
                .findAny();
    }

    /** Returns the state that an image of a level up to 10 has in its settings. */
    static SafetyState in(Map<ConfigResource, Map<String, String>> configs) {
        SafetyState state = SafetyState.NONE;
        for (SafetySettings part : values()) {
            state = part.read(state, configs.getOrDefault(part.resource, Map.of()));
        }
        return state;
    }

    /** Returns a state in which this part is replaced. */
    SafetyState read(SafetyState state, Map<String, String> values) {
        return switch (this) {
            case DIFFERING_REPLICAS ->
                state.withDifferingReplicas(values.entrySet().stream()
                        .collect(Collectors.toMap(entry -> UUID.fromString(entry.getKey()), Map.Entry::getValue)));
            case REDRIVES ->
                state.withRedrives(values.values().stream()
                        .flatMap(json -> StoredJson.read(json, RedriveIntent.class).stream())
                        .collect(Collectors.toMap(RedriveIntent::producerId, Function.identity())));
            case STUCK_LETTERS ->
                state.withStuckLetters(values.keySet().stream()
                        .map(key -> key.split(":", 2))
                        .map(parts -> new StuckLetters(UUID.fromString(parts[0]), Integer.parseInt(parts[1]))));
            case CLAIM -> state.withClaim(StorageClaim.parse(values.getOrDefault(CLAIM_KEY, "")));
            case RECOVERY -> state.withRecovery(RecoverySettings.read(values));
        };
    }

    /** Returns this part of a state. */
    public Map<String, String> of(SafetyState state) {
        return switch (this) {
            case DIFFERING_REPLICAS ->
                state.differingReplicas().entrySet().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                entry -> entry.getKey().toString(), Map.Entry::getValue));
            case REDRIVES ->
                state.redrives().values().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                intent -> Long.toString(intent.producerId()), StoredJson::text));
            case STUCK_LETTERS ->
                state.stuckLetters().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                stuck -> stuck.topicId() + ":" + stuck.partition(),
                                stuck -> stuck.topicId().toString()));
            case CLAIM ->
                state.claim().map(claim -> Map.of(CLAIM_KEY, claim.text())).orElse(Map.of());
            case RECOVERY -> RecoverySettings.of(state.recovery());
        };
    }

    /** Returns the settings after a change of the state. The parts that have not changed keep their texts. */
    static PMap<ConfigResource, Map<String, String>> changed(
            PMap<ConfigResource, Map<String, String>> configs, SafetyState before, SafetyState after) {
        PMap<ConfigResource, Map<String, String>> next = configs;
        for (SafetySettings part : values()) {
            Map<String, String> values = part.of(after);
            if (!values.equals(part.of(before))) {
                next = values.isEmpty() ? next.minus(part.resource) : next.plus(part.resource, values);
            }
        }
        return next;
    }

    static PMap<ConfigResource, Map<String, String>> removedFrom(PMap<ConfigResource, Map<String, String>> configs) {
        return configs.minusAll(
                Stream.of(values()).map(SafetySettings::resource).toList());
    }
}
