package io.barnabas.net.broker.api.record;

import io.barnabas.log.AppendOutcome;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.Words;
import java.util.List;

/** The error message for a refused batch. For a full disk it names those of the largest topics that the client may describe. */
final class RefusalMessage {

    private RefusalMessage() {}

    static String of(AppendOutcome.Refused refused, Access access) {
        List<String> largest = refused.largestTopics().stream()
                .filter(topic -> access.quietly().allowsTopic(Operation.DESCRIBE, topic.topic()))
                .map(topic -> topic.topic() + " (" + Words.size(topic.bytes()) + ")")
                .toList();
        return largest.isEmpty()
                ? refused.message()
                : refused.message() + ". Largest topics: " + String.join(", ", largest);
    }
}
