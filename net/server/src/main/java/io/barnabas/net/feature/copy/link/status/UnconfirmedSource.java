package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.field.LinkTags;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.MetadataRequest;

/**
 * The question to a link's source whether it has recovered its quorum, and its operator has yet to confirm the settings. Such a
 * source may have lost metadata although all its logs agree with the mirror.
 */
public final class UnconfirmedSource {

    private static final short FIRST_VERSION_WITH_TAGS = 9;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private UnconfirmedSource() {}

    public static boolean isAskedFor(MetadataRequestData request) {
        return hasTag(request);
    }

    /** Adds the answer to a response. */
    public static MetadataResponseData addTo(MetadataResponseData response, MetadataImage image) {
        if (DeletionHold.coversCluster(image)) {
            new TaggedFields(response.unknownTaggedFields()).add(LinkTags.METADATA_UNCONFIRMED, "");
        }
        return response;
    }

    /** Asks a node of the source. Apache Kafka and earlier releases count as confirmed. */
    public static boolean ask(Link link, Node node) throws IOException {
        try (KafkaConnection connection = SourceClients.connect(link, node, TIMEOUT)) {
            connection.send(new AbstractRequest.Builder<MetadataRequest>(ApiKeys.METADATA) {
                @Override
                public MetadataRequest build(short version) {
                    MetadataRequestData request = new MetadataRequestData();
                    if (version >= FIRST_VERSION_WITH_TAGS) {
                        new TaggedFields(request.unknownTaggedFields()).add(LinkTags.METADATA_UNCONFIRMED, "");
                    }
                    return new MetadataRequest(request, version);
                }
            });
            return hasTag(connection.receive().responseBody().data());
        }
    }

    private static boolean hasTag(ApiMessage message) {
        return !message.unknownTaggedFields().isEmpty()
                && new TaggedFields(message.unknownTaggedFields())
                        .text(LinkTags.METADATA_UNCONFIRMED)
                        .isPresent();
    }
}
