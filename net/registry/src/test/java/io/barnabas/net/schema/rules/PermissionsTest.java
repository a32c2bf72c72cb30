package io.barnabas.net.schema.rules;

import static io.barnabas.net.schema.rules.TestRegistry.avro;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PermissionsTest {
    private static final String MONEY = "{'type':'fixed','name':'Money','size':8}";

    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void register() throws IOException {
        registry.send("POST /subjects/money/versions", avro(MONEY));
        registry.send("POST /subjects/orders-value/versions", referring("money"));
        registry.send("POST /subjects/secret-value/versions", avro("int"));
    }

    private static String referring(String subject) {
        return "{'schema':'[\\'Money\\']','references':[{'name':'Money','subject':'" + subject + "','version':1}]}";
    }

    private void allow(Rights.Action... actions) {
        registry.rights =
                (action, topic, audited) -> List.of(actions).contains(action) && topic.equals(Optional.of("orders"));
    }

    @ParameterizedTest
    @CsvSource({
        "orders-value, orders",
        "eu-orders-key, eu-orders",
        "orders-com.example.Order, orders",
        ":.c:orders-value, orders",
        "com.example.Order, com.example.Order",
        "shared-types, shared-types",
        "shop-common.proto, shop-common.proto",
        "my-shop/money.proto, my-shop/money.proto",
        "shop-address.json, shop-address.json",
        "-value, -value"
    })
    void aSubjectHasTheAclsOfItsTopic(String subject, String topic) {
        assertThat(Subject.parse(subject).topic()).isEqualTo(topic);
    }

    @Test
    void aReaderSeesItsSubjectsAndWhatTheyReferTo() throws IOException {
        allow(Rights.Action.DESCRIBE);

        assertThat(registry.send("GET /subjects")).hasToString("[\"orders-value\"]");
        assertThat(registry.send("GET /schemas")).hasSize(1);
        assertThat(registry.error("GET /schemas/ids/2", "")).isZero();
        assertThat(registry.error("GET /subjects/money/versions/1", "")).isZero();
        assertThat(registry.error("POST /subjects/orders-value/versions", referring("money")))
                .isZero();
        for (String line : List.of(
                "GET /schemas/ids/3",
                "GET /schemas/ids/3?subject=orders-value",
                "GET /schemas/ids/3/subjects",
                "GET /subjects/secret-value/versions",
                "GET /subjects/secret-value/versions/1",
                "GET /subjects/missing-value/versions/1",
                "GET /subjects/secret-value/metadata",
                "GET /config/secret-value",
                "POST /subjects/secret-value",
                "POST /compatibility/subjects/secret-value/versions")) {
            assertThat(registry.error(line, avro("int"))).as(line).isEqualTo(40301);
        }
    }

    @Test
    void aSerializerFindsTheImportsOfItsSchemasAndNoOtherVersions() throws IOException {
        String newer = avro("{'type':'fixed','name':'Money','size':16}");
        registry.send("POST /subjects/money/versions?force=true", newer);
        allow(Rights.Action.DESCRIBE, Rights.Action.WRITE);
        int records = registry.log.size();

        for (String line : List.of("POST /subjects/money", "POST /subjects/money/versions")) {
            assertThat(registry.send(line, avro(MONEY)).path("id").asInt())
                    .as(line)
                    .isOne();
            assertThat(registry.error(line, newer)).as(line).isEqualTo(40301);
            assertThat(registry.error(line, avro("int"))).as(line).isEqualTo(40301);
        }
        assertThat(registry.error("POST /compatibility/subjects/money/versions", avro(MONEY)))
                .isEqualTo(40301);
        assertThat(registry.log).hasSize(records);
    }

    @Test
    void theListOfConfiguredSubjectsHasOnlyReadableOnes() throws IOException {
        registry.send("PUT /config/orders-key", "{'compatibility':'NONE'}");
        registry.send("PUT /mode/:.old:", "{'mode':'READONLY'}");
        registry.send("PUT /mode/secret-value", "{'mode':'READONLY'}");
        allow(Rights.Action.DESCRIBE);

        assertThat(registry.send("GET /v1/metadata/configured")).hasToString("[\":.old:\",\"orders-key\"]");
    }

    @Test
    void aUserCanAskForTheRightsOnASubject() throws IOException {
        allow(Rights.Action.DESCRIBE, Rights.Action.WRITE);

        assertThat(registry.send("GET /v1/metadata/rights?subject=orders-key")).hasToString("[\"DESCRIBE\",\"WRITE\"]");
        assertThat(registry.send("GET /v1/metadata/rights?subject=secret-value"))
                .isEmpty();
        assertThat(registry.send("GET /v1/metadata/rights")).isEmpty();
    }

    @Test
    void neitherAReferenceNorAnAliasOpensAnotherSubject() throws IOException {
        allow(Rights.Action.values());

        assertThat(registry.error("POST /subjects/orders-key/versions", referring("secret-value")))
                .isEqualTo(40301);
        assertThat(registry.error("PUT /config/orders-key", "{'alias':'secret-value'}"))
                .isZero();
        assertThat(registry.error("GET /subjects/orders-key/versions/1", "")).isEqualTo(40301);
        assertThat(registry.error("DELETE /subjects/orders-key", "")).isEqualTo(40301);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            WRITE | POST /subjects/orders-key/versions | {'schema':'[]'}
            DELETE | DELETE /subjects/orders-value | {}
            DELETE | DELETE /subjects/orders-value/versions/1 | {}
            ALTER_CONFIGS | PUT /config/orders-value | {'compatibility':'NONE'}
            ALTER_CONFIGS | POST /associations | {'resourceName':'orders','resourceNamespace':'c','resourceId':'r','associations':[{'subject':'orders-value'}]}
            """)
    void eachChangeTakesItsRight(Rights.Action needed, String line, String body) throws IOException {
        allow(Stream.of(Rights.Action.values())
                .filter(action -> action != needed)
                .toArray(Rights.Action[]::new));
        assertThat(registry.error(line, body)).isEqualTo(40301);
        allow(Rights.Action.DESCRIBE, needed);
        assertThat(registry.error(line, body)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PUT /config", "DELETE /config", "PUT /mode/orders-value", "DELETE /mode", "DELETE /contexts/c"})
    void requestsAboutAllSubjectsNeedRightsOnTheCluster(String line) throws IOException {
        registry.rights = (action, topic, audited) -> topic.isPresent();

        assertThat(registry.error(line, "{'compatibility':'NONE','mode':'READONLY'}"))
                .isEqualTo(40301);
    }
}
