package io.barnabas.net.schema.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.schema.cache.ParserCache;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResolverTest {
    @Test
    void recentVersionsBeginWithTheLatestAndIncludeDeletedOnesBeforeIt() throws IOException {
        TestRegistry registry = new TestRegistry();
        for (String type : List.of("int", "long", "float", "double")) {
            assertThat(registry.error("POST /subjects/s/versions", TestRegistry.avro(type)))
                    .isZero();
        }
        registry.send("DELETE /subjects/s/versions/4");
        registry.send("DELETE /subjects/s/versions/2");
        Resolver resolver = new Resolver(registry.image, new ParserCache());

        assertThat(IntStream.range(0, 4)
                        .mapToObj(back -> resolver.recentSource(Subject.parse("s"), back)
                                .map(Resolver.Source::id)
                                .orElse(0)))
                .containsExactly(3, 2, 1, 0);
    }
}
