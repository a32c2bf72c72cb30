package io.barnabas.net.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.api.cluster.FindCoordinatorHandler;
import io.barnabas.net.broker.api.transaction.InitProducerIdHandler;
import io.barnabas.net.broker.connection.DropConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that has lost the quorum closes the connections of clients that another node can serve. */
class CutOffNodeTest {

    private static final int VERSION = 4;

    private final ControlledCluster cluster = new ControlledCluster(3);
    private final Caller caller = new Caller();

    @AfterEach
    void close() {
        caller.close();
    }

    @Test
    void theSecondSearchForACoordinatorClosesTheConnection() throws Exception {
        FindCoordinatorHandler handler = new FindCoordinatorHandler(cluster);
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g"));
        cluster.cutOff();

        assertThat(caller.call(handler, VERSION, request).coordinators()).hasSize(1);
        assertDropped(caller.send(handler, VERSION, request));
    }

    @Test
    void aProducerThatGetsNoIdIsSentAwayOnlyByANodeThatIsCutOff() throws Exception {
        InitProducerIdHandler handler = new InitProducerIdHandler(cluster);
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(null);
        cluster.quorum().available(false);
        assertThat(caller.call(handler, VERSION, request).errorCode())
                .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());

        cluster.cutOff();
        assertDropped(caller.send(handler, VERSION, request));
    }

    @Test
    void reservedProducerIdsAreStillHandedOut() throws Exception {
        InitProducerIdHandler handler = new InitProducerIdHandler(cluster);
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(null);
        long first = caller.call(handler, VERSION, request).producerId();
        cluster.quorum().available(false);
        cluster.cutOff();

        assertThat(caller.call(handler, VERSION, request).producerId()).isEqualTo(first + 1);
    }

    private static void assertDropped(CompletionStage<?> response) {
        assertThat(response)
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withCauseInstanceOf(DropConnectionException.class);
    }
}
