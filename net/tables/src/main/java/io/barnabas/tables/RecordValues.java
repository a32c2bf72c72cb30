package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.tables.Schemas.Found;
import io.barnabas.tables.rules.AvroReadings;
import io.barnabas.tables.rules.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the schema of a record's value, and decodes it. */
final class RecordValues {
    private static final int MAX_VERSIONS = 20;
    private static final ByteBuffer FIRST_MESSAGE = ByteBuffer.allocate(1);

    private final Schemas schemas;
    private final Typing typing;
    private final boolean hasSubject;

    RecordValues(Schemas schemas, Typing typing, boolean hasSubject) {
        this.schemas = schemas;
        this.typing = typing;
        this.hasSubject = hasSubject;
    }

    /** @throws IOException if the record has to wait for the registry */
    Decoded decode(LogRecord record, ByteBuffer payload) throws IOException {
        ByteBuffer header = record.header(SchemaId.VALUE_HEADER);
        Optional<SchemaId.Framed> framed = SchemaId.frame(header, payload);
        boolean hasIdInHeader = header != null && SchemaId.read(header.slice()).isPresent();
        Found named = hasIdInHeader || !hasSubject ? null : schemas.ofSubject(0);
        if (named != null && named.only().isEmpty()) {
            throw new IOException(named.absence());
        } else if (named != null && named.is(SchemaType.AVRO)) {
            // Plain Avro can begin like an id, but plain Protobuf and JSON cannot.
            return framed.isPresent() ? plainOrFramed(record, payload, framed.get()) : plainAvro(payload);
        } else if (framed.isPresent()) {
            return Decoded.with(
                    schemas.withId(record, false, framed.get().id()),
                    framed.get().payload(),
                    typing);
        } else if (named != null) {
            return Decoded.with(
                    named, named.is(SchemaType.PROTOBUF) ? joined(FIRST_MESSAGE, payload) : payload, typing);
        }
        return Decoded.ofJson(record, payload, typing);
    }

    /** Returns the versions of the subject, the newest first. */
    private List<Found> avroVersions() throws IOException {
        List<Found> versions = new ArrayList<>();
        while (versions.size() < MAX_VERSIONS
                && schemas.ofSubject(versions.size()).is(SchemaType.AVRO)) {
            versions.add(schemas.ofSubject(versions.size()));
        }
        return versions;
    }

    /**
     * Avro can be read only with the schema that wrote it. The newest version that fits all bytes is taken for that, with an error
     * if another one finds other values in them.
     */
    private Decoded plainAvro(ByteBuffer payload) throws IOException {
        Decoded chosen = null;
        for (Found version : avroVersions()) {
            Decoded reading = Decoded.with(version, payload.slice(), typing);
            if (chosen == null || (chosen.value() == null && reading.value() != null)) {
                chosen = reading;
            } else if (chosen.value() instanceof TypedValue newer
                    && reading.value() instanceof TypedValue older
                    && !AvroReadings.agree(newer, older)) {
                String error = "the columns may be wrong: the schema with id "
                        + reading.schema().id() + " finds other values in these bytes";
                return new Decoded(newer, chosen.schema(), error, Notice.AMBIGUOUS_AVRO);
            }
        }
        return Objects.requireNonNull(chosen);
    }

    /**
     * Reads a value that may be plain Avro, or have an id. Many plain values begin with a zero, so the node is asked for the id
     * only if it is one of the subject's, or if the value is not plain Avro.
     */
    private Decoded plainOrFramed(LogRecord record, ByteBuffer payload, SchemaId.Framed framed) throws IOException {
        Decoded plain = plainAvro(payload);
        if (plain.value() == null) {
            Found byId = schemas.withId(record, false, framed.id());
            return byId.schemas().all().findAny().isPresent() ? Decoded.with(byId, framed.payload(), typing) : plain;
        }
        for (Found version : avroVersions()) {
            if (framed.id()
                            .equals(new SchemaId.Numeric(
                                    version.only().orElseThrow().source().id()))
                    && Decoded.with(version, framed.payload().slice(), typing).value() != null) {
                return Decoded.failed(
                        "the value is valid both as plain Avro and with the schema " + framed.id()
                                + "; unset table.value.subject if all values have an id",
                        Notice.OMITTED_VALUES);
            }
        }
        return plain;
    }

    private static ByteBuffer joined(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first.duplicate())
                .put(second.duplicate())
                .flip();
    }
}
