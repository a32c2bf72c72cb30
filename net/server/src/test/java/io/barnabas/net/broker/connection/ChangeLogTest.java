package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class ChangeLogTest {

    private static String shown(ApiMessage request) {
        return ChangeLog.withoutSecrets(MessageJson.write(request, (short) 0)).toString();
    }

    @Test
    void proofsOfPasswordsAreNotWritten() {
        byte[] proof = {1, 2, 3, 4, 5, 6};
        assertThat(shown(new AlterUserScramCredentialsRequestData()
                        .setUpsertions(List.of(new ScramCredentialUpsertion()
                                .setName("anna")
                                .setSalt(proof)
                                .setSaltedPassword(proof)))))
                .contains("anna", "\"salt\":\"(secret)\"", "\"saltedPassword\":\"(secret)\"")
                .doesNotContain("AQIDBAUG");
    }

    @Test
    void secretSettingsAreNotWrittenAndOthersAre() {
        AlterConfigsResource node = new AlterConfigsResource().setResourceName("1");
        node.setConfigs(new AlterableConfigCollection(List.of(
                        new AlterableConfig().setName("ssl.key.password").setValue("open sesame"),
                        new AlterableConfig().setName("sasl.jaas.config").setValue("password=\"sesame\""),
                        new AlterableConfig().setName("ssl.keystore.key").setValue("sesame in PEM"),
                        new AlterableConfig().setName("log.retention.ms").setValue("60000"))
                .iterator()));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(node);
        assertThat(shown(request)).contains("ssl.key.password", "60000").doesNotContain("sesame");
    }
}
