package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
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

    /** Asks a node of the source. Apache Kafka and earlier releases count as confirmed. */
    public static boolean ask(Link link, Node node) throws IOException {
        try (KafkaConnection connection = SourceClients.connect(link, node, TIMEOUT)) {
            connection.send(new AbstractRequest.Builder<MetadataRequest>(ApiKeys.METADATA) {
                @Override
                public MetadataRequest build(short version) {
                    MetadataRequestData request = version >= FIRST_VERSION_WITH_TAGS
                            ? (MetadataRequestData) AdminApis.UNCONFIRMED_RECOVERY.request(Nothing.INSTANCE)
                            : new MetadataRequestData();
                    return new MetadataRequest(request, version);
                }
            });
            return AdminApis.UNCONFIRMED_RECOVERY.answerIn(
                    connection.receive().responseBody().data());
        }
    }
}
