package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.connection.testing.ServedBrokerTest;
import io.barnabas.net.node.AllFeatures;
import java.io.IOException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** Every version that ApiVersions promises can be asked, and its response reads back to the last byte. */
class EveryVersionTest extends ServedBrokerTest {

    @Override
    protected ServedBroker serve(FakeBroker fake) throws IOException {
        return AllFeatures.serve(fake, ListenerSecurity.NONE);
    }

    @Test
    void everyVersionOfEveryApiIsAnswered() throws IOException {
        TopicInfo topic = broker.createTopic("typical", 1);
        int answered = 0;
        for (Api<?, ?> api : AllFeatures.apis(broker).served()) {
            for (int version = api.minVersion(); version <= api.maxVersion(); version++) {
                ApiMessage response =
                        client.call(api.key(), version, Requests.typical(api.key(), version, topic), ApiMessage.class);
                assertThat(response.apiKey()).as("%s v%d", api.key(), version).isEqualTo(api.key().id);
                answered++;
            }
        }
        assertThat(answered).isGreaterThan(80);
    }

    @Test
    void apiVersionsAdvertisesTheTableAndProduceFromZero() throws IOException {
        for (int version = 0; version <= 5; version++) {
            ApiVersionsResponseData response = client.call(
                    ApiKeys.API_VERSIONS,
                    version,
                    Requests.typical(ApiKeys.API_VERSIONS, version, null),
                    ApiVersionsResponseData.class);
            assertThat(response.errorCode()).isZero();
            assertThat(response.apiKeys())
                    .hasSize(AllFeatures.apis(broker).served().size());
            for (Api<?, ?> api : AllFeatures.apis(broker).served()) {
                var told = response.apiKeys().find(api.key().id);
                assertThat(told.maxVersion()).as("%s", api.key()).isEqualTo(api.maxVersion());
                assertThat(told.minVersion())
                        .as("%s", api.key())
                        .isEqualTo(api.key() == ApiKeys.PRODUCE ? 0 : api.minVersion());
            }
            assertThat(response.finalizedFeatures()).hasSize(version >= 3 ? 8 : 0);
        }
    }
}
