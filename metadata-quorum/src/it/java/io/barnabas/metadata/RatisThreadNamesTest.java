package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks on a running server that the replacement of {@code AwaitForSignal} recognises the state machine updater by the name
 * of its thread. Ratis has no accessors for these objects, so the test reads their fields.
 */
@Tag("cluster")
class RatisThreadNamesTest {

    private static final String ADVICE = "Ratis names its threads differently now; adapt AwaitForSignal.UPDATER";

    @Test
    @SuppressWarnings("rawtypes") // AssertJ erases the type.
    void theUpdaterIsRecognisedAndTheCacheEvictionIsNot(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, 1000)) {
            RaftServer.Division division = quorum.node(quorum.leader()).division();

            assertThat(division)
                    .extracting("state.stateMachineUpdater", InstanceOfAssertFactories.type(Supplier.class))
                    .extracting(Supplier::get)
                    .extracting("awaitForSignal.updater")
                    .as(ADVICE)
                    .isEqualTo(true);
            assertThat(division.getRaftLog())
                    .extracting("cacheEviction.awaitForSignal.updater")
                    .as(ADVICE)
                    .isEqualTo(false);
        }
    }
}
