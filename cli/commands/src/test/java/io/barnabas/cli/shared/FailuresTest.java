package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FailuresTest {

    @Test
    void wrappersOfFuturesAreTakenOff() {
        Throwable wrapped = new CompletionException(
                new ExecutionException(new TopicExistsException("Topic 'orders' already exists.")));

        assertThat(Failures.line(wrapped)).isEqualTo("Topic 'orders' already exists.");
    }

    @Test
    void aLimitWithoutAMessageIsExplained() {
        assertThat(Failures.line(Errors.POLICY_VIOLATION.exception())).endsWith("'barnabas status' names it");
        assertThat(Failures.line(Errors.POLICY_VIOLATION.exception("A link owns the topic.")))
                .isEqualTo("A link owns the topic.");
    }

    @Test
    void aProducerThatWasDeniedAccessIsExplainedByThat() {
        Throwable denied = new ClusterAuthorizationException("Cluster authorization failed.");

        assertThat(Failures.line(new KafkaException("... because we are in an error state", denied)))
                .isEqualTo("Cluster authorization failed.");
        assertThat(Failures.line(new KafkaException("Another failure.", new TimeoutException("Expired."))))
                .isEqualTo("Another failure.");
    }

    @Test
    void aMissingFileIsCalledSo() {
        assertThat(Failures.line(new NoSuchFileException("a.jsonl"))).isEqualTo("there is no file a.jsonl");
    }

    @Test
    void failuresInAStreamOfFilesAreReportedToo() {
        assertThat(Failures.line(new UncheckedIOException(new AccessDeniedException("data"))))
                .isEqualTo("permission denied for data");
    }

    @Test
    void textInAnotherEncodingIsCalledSo() {
        assertThat(Failures.line(new MalformedInputException(4))).contains("not UTF-8 text", "UTF-8");
    }

    @Test
    void aTimeoutSaysWhatToCheck() {
        assertThat(Failures.line(new TimeoutException("Expired."))).contains("Expired.", "--bootstrap-server");
    }

    @Test
    void aFailureWithoutWordsIsNamed() {
        assertThat(Failures.line(new IllegalStateException())).isEqualTo("IllegalStateException");
    }
}
