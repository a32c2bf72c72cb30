package io.barnabas.net.broker.health;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.broker.health.rules.Verdict;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The JSON form of a {@link Verdict}, and its place in the Kafka protocol. A DescribeCluster request with the empty tagged field
 * 10000 (KIP-482) asks for the verdict, and the response has it in its field 10000. A node of an earlier release ignores the
 * request's field.
 */
public final class VerdictJson {

    private static final int TAG = 10_000;

    private VerdictJson() {}

    /** Returns a constant as JSON and the labels of metrics show it. */
    public static String label(Enum<?> constant) {
        return ReportJson.label(constant);
    }

    /** Returns the fields of a verdict by name. */
    public static Map<String, Object> fields(Verdict verdict) {
        return ReportJson.fields(verdict);
    }

    public static String write(Verdict verdict) {
        return ReportJson.write(verdict);
    }

    /** Returns the request for a verdict. */
    public static DescribeClusterRequestData request() {
        DescribeClusterRequestData request = new DescribeClusterRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
        return request;
    }

    public static boolean isRequested(DescribeClusterRequestData request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }

    public static DescribeClusterResponseData addTo(DescribeClusterResponseData response, Verdict verdict) {
        new TaggedFields(response.unknownTaggedFields()).add(TAG, write(verdict));
        return response;
    }

    /** Reads the verdict in a response; empty when the node is of an earlier release. */
    public static Optional<Verdict> in(DescribeClusterResponseData response) throws IOException {
        Optional<String> text = new TaggedFields(response.unknownTaggedFields()).text(TAG);
        return text.isEmpty() ? Optional.empty() : Optional.of(ReportJson.read(text.get(), Verdict.class));
    }
}
