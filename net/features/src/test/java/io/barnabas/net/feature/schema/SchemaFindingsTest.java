package io.barnabas.net.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.health.rules.Finding;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SchemaFindingsTest {

    private static List<String> lines(String topic, Map<String, String> settings) {
        MetadataImage image = MetadataImage.EMPTY.withTopic(new TopicInfo(new UUID(1, 1), topic, List.of(), settings));
        return SchemaFindings.of(image).stream().map(Finding::line).toList();
    }

    @Test
    void onlyAnUnfitRegistryIsReported() {
        assertThat(lines("orders", Map.of())).isEmpty();
        assertThat(lines("_schemas", Map.of("cleanup.policy", "compact"))).isEmpty();

        assertThat(lines("_schemas", Map.of()))
                .singleElement()
                .asString()
                .contains("'barnabas config set topic:_schemas cleanup.policy=compact'");
        assertThat(lines("_schemas", Map.of("cleanup.policy", "compact", "schemas.delete.enable", "true")))
                .singleElement()
                .asString()
                .contains("'barnabas config set topic:_schemas schemas.delete.enable=false'");
    }
}
