package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.SchemaFile;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.net.schema.rules.SchemaType;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that give a schema for a subject. */
final class SchemaInput {
    @Parameters(
            index = "0",
            paramLabel = "SUBJECT",
            description = "The subject, such as TOPIC-value for the values of a topic.")
    private String subject;

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema file, or - for standard input.")
    private String file;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            completionCandidates = Types.class,
            description = "The schema type: avro, protobuf or json (default: detected from the file's extension"
                    + " or content).")
    private Optional<SchemaType> type = Optional.empty();

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT[:VERSION]",
            description = "A schema that this schema refers to as NAME, which is an Avro type, an imported file"
                    + " or a $$ref. May be repeated.")
    private Map<String, String> references = new LinkedHashMap<>();

    @Option(
            names = "--normalize",
            description = "Normalize the schema, so that schemas that differ only in insignificant ordering are"
                    + " treated as equal.")
    private boolean normalize;

    /** The types as they are typed, for completion. */
    static final class Types implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(SchemaType.values())
                    .map(type -> type.name().toLowerCase(Locale.ROOT))
                    .iterator();
        }
    }

    String subject() {
        return subject;
    }

    /** The query of a request with this schema. */
    String query() {
        return "?normalize=" + normalize;
    }

    /** Reads the file, and returns the body of a request. */
    ObjectNode request(RegistryClient registry) {
        ObjectNode request = SchemaFile.read(file, type).request();
        references.forEach((name, text) -> {
            VersionRef target = VersionRef.parse(text);
            ObjectNode reference = request.withArray("references")
                    .addObject()
                    .put("name", name)
                    .put("subject", target.subject())
                    .put("version", target.version());
            reference.set(
                    "version",
                    registry.get(VersionRef.ofReference(reference, subject).path())
                            .get("version"));
        });
        return request;
    }
}
