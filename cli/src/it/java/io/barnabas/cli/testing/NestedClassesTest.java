package io.barnabas.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** JUnit tells the extension of each nested class as if it were one of its own. */
@Tag("cluster")
class NestedClassesTest {

    private static final Set<String> SEEN = new HashSet<>();

    @RegisterExtension
    static final BarnabasExtension CLUSTER = BarnabasExtension.ofOneNode();

    @AfterAll
    static void allHadTheSame() {
        SEEN.add(CLUSTER.bootstrapServers());
        assertThat(SEEN).hasSize(1);
    }

    @Test
    void outside() {
        SEEN.add(CLUSTER.bootstrapServers());
    }

    @Nested
    class First {
        @Test
        void inside() {
            SEEN.add(CLUSTER.bootstrapServers());
        }
    }

    @Nested
    class Second {
        @Test
        void inside() {
            SEEN.add(CLUSTER.bootstrapServers());
        }
    }
}
