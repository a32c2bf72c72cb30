package io.barnabas.net.feature.find;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.find.FindQuestion;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.admin.message.find.Match;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.record.HeadersJson;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.console.RecordsAnswer;
import io.barnabas.net.feature.console.ValuesPage;
import io.barnabas.net.feature.schema.ReadableSchemas;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.schema.format.RecordDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the records of a topic by key or header, and returns them in the form of the {@link RecordsPage}. */
record FindPage(PeerAccess broker, AccessControl control, SchemaRegistry schemas) implements Page {

    static final String PATH = "/api/v1/find";

    @Override
    public Reply answer(PageRequest httpRequest) throws RefusedException, IOException, InterruptedException {
        FindRequest request = request(httpRequest);
        if (!httpRequest.access(control).allowsTopic(Operation.READ, request.topic())) {
            throw new RefusedException(403, httpRequest.principal() + " may not read topic '" + request.topic() + "'");
        }
        Findings findings = new Questions(broker).ask(httpRequest, AdminApis.FIND, new FindQuestion(request, null));
        RecordDecoder decoder = new ReadableSchemas(schemas, httpRequest.access(control), false).decoder();
        // Decoded records may be many times as large as those that were read, so each is sent by itself.
        return new Reply.Stream("application/x-ndjson", out -> {
            RecordsAnswer lines = new RecordsAnswer(out);
            for (Match match : findings.records()) {
                lines.take(shown(request.topic(), match, decoder));
            }
            lines.take(summary(findings));
            lines.flush();
        });
    }

    private static FindRequest request(PageRequest httpRequest) throws RefusedException {
        Optional<String> since = httpRequest.query("since");
        Optional<String> until = httpRequest.query("until");
        try {
            return new FindRequest(
                    httpRequest
                            .query("topic")
                            .orElseThrow(() -> new RefusedException(400, "specify a topic: ?topic=NAME")),
                    httpRequest.query("key").orElse(null),
                    httpRequest.query("keyFormat").map(KeyFormat::named).orElse(KeyFormat.AUTO),
                    httpRequest.query().getOrDefault("header", List.of()).stream()
                            .map(BytesText::header)
                            .map(header -> new Match.Header(header.key(), header.value()))
                            .toList(),
                    since.isPresent() ? ValuesPage.time(since.get()) : Long.MIN_VALUE,
                    until.isPresent() ? ValuesPage.time(until.get()) : Long.MAX_VALUE,
                    new FindRequest.Options(
                            (int) httpRequest.number("limit", FindRequest.DEFAULT_LIMIT, 1, FindRequest.MAX_LIMIT),
                            httpRequest.number("timeoutMs", FindRequest.DEFAULT_TIMEOUT.toMillis()),
                            httpRequest.query("continue").orElse(null),
                            false));
        } catch (IllegalArgumentException e) {
            throw new RefusedException(400, Causes.message(e));
        }
    }

    private static Map<String, Object> shown(String topic, Match match, RecordDecoder decoder) {
        HeadersJson headers = new HeadersJson();
        Map<String, byte[]> lastHeaders = new HashMap<>();
        for (Match.Header header : match.headers()) {
            headers.add(header.name(), header.value() == null ? null : BytesText.ofHeader(header.value()));
            lastHeaders.put(header.name(), header.value());
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("partition", match.partition());
        fields.put("offset", match.offset());
        fields.put("timestamp", match.timestamp());
        fields.put("key", match.key() == null ? null : BytesText.ofKey(match.key()));
        fields.put("value", match.value() == null ? null : BytesText.of(match.value()));
        fields.put("headers", headers.values());
        if (match.cut()) {
            fields.put("cut", true);
        } else {
            ReadableSchemas.show(
                    decoder.decode(topic, buffer(match.key()), buffer(match.value()), lastHeaders::get),
                    Findings.MAX_BYTES,
                    fields);
        }
        return fields;
    }

    private static Map<String, Object> summary(Findings findings) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("complete", findings.omissions().isEmpty());
        fields.put(
                "incomplete",
                findings.omissions().stream().map(ReportJson::fields).toList());
        fields.put("continue", findings.cursor().orElse(null));
        fields.put("matchedPartitions", findings.matchedPartitions());
        fields.put("heldBackPartitions", findings.heldBackPartitions());
        fields.put("notes", findings.notes());
        fields.put("scannedBytes", findings.scannedBytes());
        fields.put("skippedBytes", findings.skippedBytes());
        return fields;
    }

    private static @Nullable ByteBuffer buffer(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
