package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DynamicConfigTest {

    private static LogConfig.Retention retention(String topic) {
        return new DynamicConfig(MetadataImage.EMPTY, 1, Map.of("log.retention.ms", "1000"))
                .log(new TopicInfo(new UUID(1, 1), topic, List.of(), Map.of("retention.bytes", "5")))
                .retention();
    }

    @Test
    void schemasDoNotExpireEvenIfTheirTopicIsNotCompacted() {
        assertThat(retention("orders")).isEqualTo(new LogConfig.Retention(true, 1000, 5));
        assertThat(retention("_schemas")).isEqualTo(new LogConfig.Retention(true, -1, -1));
    }
}
