package io.barnabas.tables;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import io.barnabas.net.feature.table.shared.ConverterMessages.SchemaQuestion;
import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.Resolver;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The schemas that the node has named during one order, parsed. */
final class Schemas {
    /** For so long after its upload, a record waits for a schema that a link or a restore may still bring. */
    static final Duration WAIT = Duration.ofMinutes(10);

    private static final int MAX_ANSWERS = 256;

    private final ConversionContext context;
    private final Map<SchemaQuestion, Found> answers = new HashMap<>();

    record Parsed(Resolver.Source source, ParsedSchema schema) {
        Columns.Version version() {
            return new Columns.Version(source.id(), source.rank());
        }
    }

    /** The answer to a question, with those of its schemas that are valid. */
    record Found(Candidates<Parsed> schemas, String absence, boolean mayArrive, boolean isOwn) {
        /** The schema of an answer about {@code table.value.subject}. */
        Optional<Parsed> only() {
            return schemas.eligible().stream().findFirst();
        }

        boolean is(SchemaType type) {
            return only().filter(one -> one.source().type() == type).isPresent();
        }
    }

    Schemas(ConversionContext context) {
        this.context = context;
    }

    /** Returns a version of {@code table.value.subject}. */
    Found ofSubject(int versionsBack) throws IOException {
        return find(new SchemaQuestion(context.topic(), false, null, null, versionsBack));
    }

    /** @throws IOException if the record has to wait for the registry */
    Found withId(LogRecord record, boolean isKey, SchemaId id) throws IOException {
        String topic = SchemaId.origin(context.topic(), record.header(SchemaId.ORIGIN_HEADER));
        Found found = find(
                switch (id) {
                    case SchemaId.Numeric numeric -> new SchemaQuestion(topic, isKey, numeric.id(), null, 0);
                    case SchemaId.Guid guid -> new SchemaQuestion(topic, isKey, null, guid.guid(), 0);
                });
        if (found.mayArrive() && context.order().nowMs() - record.uploadedMs() < WAIT.toMillis()) {
            throw new IOException(found.absence() + " yet; offset " + record.offset() + " waits for it for up to "
                    + Words.duration(WAIT) + " after its upload");
        }
        return found;
    }

    private Found find(SchemaQuestion question) throws IOException {
        Found found = answers.get(question);
        if (found == null) {
            Answer answer = context.node().ask(question);
            if (!answer.refusal().isEmpty()) {
                throw new IOException(answer.refusal());
            }
            found = parsed(answer);
            if (answers.size() >= MAX_ANSWERS) {
                answers.clear();
            }
            answers.put(question, found);
        }
        return found;
    }

    private Found parsed(Answer answer) {
        try {
            Candidates<Parsed> parsed = answer.schemas()
                    .parse(source -> new Parsed(
                            source, context.parsers().parse(source.type(), source.text(), source.references())));
            return new Found(parsed, answer.absence(), answer.mayArrive(), answer.isOwn());
        } catch (SchemaException e) {
            return new Found(
                    Candidates.of(Optional.empty()), "the schema is not valid: " + Causes.message(e), false, false);
        }
    }
}
