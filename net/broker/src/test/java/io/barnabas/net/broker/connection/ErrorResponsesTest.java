package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.junit.jupiter.api.Test;

class ErrorResponsesTest {

    @Test
    void aRequestCanBeRefusedWhenOneOfItsListsIsNull() throws Exception {
        List<ApiKeys> refused = new ArrayList<>();
        for (ApiKeys key : ApiKeys.brokerApis()) {
            for (short version : key.allVersions()) {
                for (BoundField field : key.messageType.requestSchemas()[version].fields()) {
                    if (field.def.type.isArray() && field.def.type.isNullable()) {
                        ApiMessage request = key.messageType.newRequest();
                        setter(request, field.def.name).invoke(request, (Object) null);

                        assertThat(ErrorResponses.of(key, version, request, Errors.CLUSTER_AUTHORIZATION_FAILED)
                                        .apiKey())
                                .isEqualTo(key.id);
                        refused.add(key);
                    }
                }
            }
        }
        assertThat(refused).contains(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, ApiKeys.METADATA);
    }

    private static Method setter(ApiMessage request, String field) {
        return List.of(request.getClass().getMethods()).stream()
                .filter(method -> method.getName().equalsIgnoreCase("set" + field.replace("_", "")))
                .findFirst()
                .orElseThrow();
    }
}
