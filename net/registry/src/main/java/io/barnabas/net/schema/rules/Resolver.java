package io.barnabas.net.schema.rules;

import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.SchemaId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Parses schemas together with the schemas that they refer to. {@link RecordSchemas} finds those of records. */
public final class Resolver {
    /** The longest chain of references. */
    private static final int MAX_DEPTH = 100;

    /** The most characters of a schema together with all that it refers to. */
    private static final int MAX_CHARS = 4 << 20;

    private final SchemaIndex schemas;
    private final RegistryImage image;
    private final Parsers parsers;

    public Resolver(RegistryImage image, Parsers parsers) {
        this.image = image;
        this.schemas = image.schemas();
        this.parsers = parsers;
    }

    /**
     * The schema of a record.
     *
     * @param version one of the subjects and versions under which it is registered
     */
    public record Resolved(int id, SubjectVersion version, SchemaType type, ParsedSchema schema) {}

    /**
     * Finds a schema by its id and its subject, among those that the user may read.
     *
     * @throws RegistryException when there is none, or it is invalid
     */
    public Resolved resolve(SchemaId id, Subject subject, Rights rights) {
        return resolved(
                new Permissions(rights, schemas).readable(find(id, subject), id).getFirst());
    }

    /**
     * The texts of a schema, for a process that parses them itself.
     *
     * @param rank is higher for a later version of a subject, and usually for a schema that was registered later in another
     */
    public record Source(int id, long rank, SchemaType type, String text, SequencedMap<String, String> references) {}

    /**
     * Returns the texts of the latest version of a subject, or of one some versions before it, which may be soft-deleted.
     *
     * @throws RegistryException when it is invalid
     */
    public Optional<Source> recentSource(Subject subject, int versionsBack) {
        return schemas.versions(Config.unaliased(image, subject)).reversed().stream()
                .dropWhile(RegisteredSchema::deleted)
                .skip(versionsBack)
                .findFirst()
                .map(this::ranked);
    }

    RegistryImage image() {
        return image;
    }

    Candidates<Source> sources(Candidates<RegisteredSchema> versions) {
        return each(versions, this::ranked);
    }

    Candidates<Resolved> resolved(Candidates<RegisteredSchema> versions) {
        return each(versions, this::resolved);
    }

    private static <R> Candidates<R> each(Candidates<RegisteredSchema> versions, Function<RegisteredSchema, R> step) {
        try {
            return versions.parse(version -> {
                try {
                    return step.apply(version);
                } catch (RegistryException e) {
                    throw new SchemaException(String.valueOf(e.getMessage()), e);
                }
            });
        } catch (SchemaException e) {
            throw RegistryError.INVALID_SCHEMA.because(String.valueOf(e.getMessage()));
        }
    }

    Source source(RegisteredSchema found) {
        return source(found.id(), 0, found.schema(), found.subject().context());
    }

    private Source ranked(RegisteredSchema found) {
        // A version can have the id that its schema got earlier in another subject.
        long highestId = schemas.versions(found.subject()).stream()
                .filter(one -> one.version() <= found.version())
                .mapToInt(RegisteredSchema::id)
                .reduce(found.id(), Math::max);
        return source(
                found.id(),
                (highestId << Integer.SIZE) + found.version(),
                found.schema(),
                found.subject().context());
    }

    Resolved resolved(RegisteredSchema found) {
        ParsedSchema parsed = parse(found);
        return new Resolved(
                found.id(), found.key(), SchemaType.valueOf(found.schema().type()), parsed);
    }

    /**
     * Returns the versions with an id as Confluent's API does, those of the subject first. A subject without a context is in the
     * first one that fits, which is a guess, and must not decode a record.
     */
    List<RegisteredSchema> find(SchemaId id, Subject subject) {
        List<RegisteredSchema> found = switch (id) {
            case SchemaId.Guid(UUID guid) -> schemas.withGuid(guid);
            case SchemaId.Numeric(int number) ->
                inAnyContext(subject).stream()
                        .map(one -> schemas.withId(one.context(), number))
                        .filter(versions -> versions.stream()
                                .anyMatch(one -> one.subject().name().equals(subject.name())))
                        .findFirst()
                        .orElseGet(() -> schemas.withId(subject.context(), number));
        };
        return new SharedIds(this)
                .meantBy(subject, found).stream()
                        .sorted(Comparator.comparing((RegisteredSchema one) ->
                                        !one.subject().name().equals(subject.name()))
                                .thenComparing(RegisteredSchema::deleted))
                        .toList();
    }

    /** Returns the subject, and for one of the default context also its namesakes in the others. */
    List<Subject> inAnyContext(Subject subject) {
        return subject.context().equals(Subject.DEFAULT_CONTEXT)
                ? image.contexts().stream()
                        .map(context -> new Subject(context, subject.name()))
                        .toList()
                : List.of(subject);
    }

    ParsedSchema parse(RegisteredSchema registered) {
        return parse(registered.schema(), registered.subject().context());
    }

    /** Parses a schema whose references count in this context. */
    ParsedSchema parse(Schema schema, String context) {
        Source source = source(0, 0, schema, context);
        try {
            return parsers.parse(source.type(), source.text(), source.references());
        } catch (SchemaException e) {
            throw RegistryError.INVALID_SCHEMA.because(
                    "Invalid schema of type " + source.type() + ": " + e.getMessage());
        }
    }

    private Source source(int id, long rank, Schema schema, String context) {
        SchemaType type = SchemaType.named(schema.type())
                .orElseThrow(() -> invalid("its type '" + schema.type() + "' is not AVRO, JSON or PROTOBUF"));
        SequencedMap<String, String> references = new LinkedHashMap<>();
        collect(schema, context, references, new HashSet<>(), 0);
        if (schema.text().length()
                        + references.values().stream().mapToLong(String::length).sum()
                > MAX_CHARS) {
            throw RegistryError.TOO_LARGE.because(
                    "A schema with its references may have at most " + MAX_CHARS + " characters.");
        }
        return new Source(id, rank, type, schema.text(), references);
    }

    private void collect(Schema schema, String context, Map<String, String> texts, Set<String> seen, int depth) {
        if (depth > MAX_DEPTH) {
            throw invalid("its references are nested more than " + MAX_DEPTH + " deep");
        }
        for (Schema.Reference reference : schema.references()) {
            if (seen.add(reference.name())) {
                RegisteredSchema target = target(reference, context);
                collect(target.schema(), target.subject().context(), texts, seen, depth + 1);
                texts.put(reference.name(), target.schema().text());
            }
        }
    }

    RegisteredSchema target(Schema.Reference reference, String context) {
        SubjectVersion key = reference.target(context);
        return schemas.get(key)
                .orElseThrow(() -> invalid(
                        "its reference '" + reference.name() + "' refers to " + key + ", which does not exist"));
    }

    private static RegistryException invalid(String reason) {
        return RegistryError.INVALID_SCHEMA.because("Invalid schema: " + reason + ".");
    }
}
