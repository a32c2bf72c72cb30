package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.network.ClientInformation;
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

    @Test
    void aChangeIsRecordedAlthoughItsClientHasLeft() {
        EventLog history = new EventLog(1, () -> 0);
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopicNames(List.of("orders"));
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        RequestContext context = new RequestContext(
                (short) 5,
                1,
                "test",
                ClientInformation.EMPTY,
                true,
                "PLAINTEXT",
                new InetSocketAddress("127.0.0.1", 1),
                Login.known(() -> "User:anna"),
                Access.OPEN,
                new MutationQuota(ClientQuotas.NONE),
                null,
                new Departure(),
                null,
                ClientActivity.NONE);

        ChangeLog.follow((_, _) -> answer, context, request, () -> answer, history, new OffsetResets())
                .toCompletableFuture()
                .cancel(false);
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        response.responses().add(new DeleteTopicsResponseData.DeletableTopicResult().setName("orders"));
        answer.complete(response);

        history.publish();
        assertThat(history.entries().all()).extracting(Event::sentence).containsExactly("Deleted topics: orders");
    }
}
