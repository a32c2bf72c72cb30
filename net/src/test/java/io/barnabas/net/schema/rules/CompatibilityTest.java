package io.barnabas.net.schema.rules;

import static io.barnabas.net.schema.rules.TestRegistry.avro;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTest {
    private static String symbols(String letters) {
        return avro("{'type':'enum','name':'E','symbols':['" + String.join("','", letters.split("")) + "']}");
    }

    /** An enum reads what was written with a subset of its symbols. The versions are AB, then BC. */
    @ParameterizedTest
    @CsvSource({
        "NONE, BCD ABC C B CB D",
        "BACKWARD, BCD ABC CB",
        "BACKWARD_TRANSITIVE, ABC",
        "FORWARD, C B CB",
        "FORWARD_TRANSITIVE, B",
        "FULL, CB",
        "FULL_TRANSITIVE, ''"
    })
    void eachLevelAcceptsItsOwnChanges(String level, String expected) throws IOException {
        TestRegistry registry = new TestRegistry();
        registry.send("POST /subjects/s/versions", symbols("AB"));
        registry.send("POST /subjects/s/versions?force=true", symbols("BC"));
        registry.send("PUT /config/s", "{'compatibility':'" + level + "'}");

        List<String> accepted = new ArrayList<>();
        for (String next : List.of("BCD", "ABC", "C", "B", "CB", "D")) {
            JsonNode answer = registry.send("POST /compatibility/subjects/s/versions?verbose=true", symbols(next));
            assertThat(answer.path("messages").isEmpty())
                    .isEqualTo(answer.path("is_compatible").asBoolean());
            if (answer.path("is_compatible").asBoolean()) {
                accepted.add(next);
            }
        }
        assertThat(String.join(" ", accepted)).isEqualTo(expected);
    }
}
