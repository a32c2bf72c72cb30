package io.barnabas.net.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.api.ControlledCluster;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of all versions can read ApiVersions, and a request that names a node is refused by other nodes. */
class ApiVersionsHandlerTest {

    private static final int NOT_SAID = -1;

    private final ControlledCluster cluster = new ControlledCluster(3);
    private final Caller caller = new Caller();

    @AfterEach
    void close() {
        caller.close();
    }

    @Test
    void aConnectionThatWasMeantForAnotherNodeBeginsAnew() throws Exception {
        int self = cluster.nodeId();
        assertThat(ask(ControlledCluster.CLUSTER_ID, self)).isEqualTo(Errors.NONE);
        assertThat(ask(null, NOT_SAID)).isEqualTo(Errors.NONE);
        assertThat(ask(ControlledCluster.CLUSTER_ID, self + 1)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(ask("another", self)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(ask(null, self)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(ask(ControlledCluster.CLUSTER_ID, NOT_SAID)).isEqualTo(Errors.INVALID_REQUEST);
    }

    /** The clients that ask with version 3 throw on a lowest version below 1, of supported and of finalized features. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void everyVersionNamesFeaturesThatItsClientsCanRead(int version) throws Exception {
        ApiVersionsResponseData response =
                caller.call(new ApiVersionsHandler(cluster, List.of()), version, from("test", "1"));
        assertThat(response.finalizedFeatures())
                .extracting(FinalizedFeatureKey::name)
                .contains("transaction.version", "share.version");
        assertThat(response.finalizedFeatures())
                .allSatisfy(feature ->
                        assertThat(feature.minVersionLevel()).isBetween((short) 1, feature.maxVersionLevel()));
        if (version < 4) {
            assertThat(response.supportedFeatures())
                    .isNotEmpty()
                    .allSatisfy(feature -> assertThat(feature.minVersion()).isBetween((short) 1, feature.maxVersion()));
        } else {
            assertThat(response.supportedFeatures())
                    .extracting(SupportedFeatureKey::name)
                    .contains("transaction.version", "share.version");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "INTERNAL, 3, librdkafka, 2.0.2-RC1, NONE",
        "INTERNAL, 2, '', '', NONE",
        "INTERNAL, 3, '', '', INVALID_REQUEST",
        "INTERNAL, 4, two words, 1, INVALID_REQUEST",
        "'', 5, '', '', NONE"
    })
    void clientsOfListenersNameTheirSoftware(String listener, int version, String name, String release, Errors error)
            throws Exception {
        try (Caller client = new Caller(listener)) {
            ApiVersionsResponseData response =
                    client.call(new ApiVersionsHandler(cluster, List.of()), version, from(name, release));
            assertThat(response.errorCode()).isEqualTo(error.code());
        }
    }

    private static ApiVersionsRequestData from(String software, String release) {
        return new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion(release);
    }

    private Errors ask(String clusterId, int nodeId) throws Exception {
        ApiVersionsResponseData response = caller.call(
                new ApiVersionsHandler(cluster, List.of()),
                5,
                from("test", "1").setClusterId(clusterId).setNodeId(nodeId));
        return Errors.forCode(response.errorCode());
    }
}
