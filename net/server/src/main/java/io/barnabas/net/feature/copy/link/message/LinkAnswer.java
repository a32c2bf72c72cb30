package io.barnabas.net.feature.copy.link.message;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/** The answer to a {@link LinkRequest}: a result, or a {@link LinkException}. */
public record LinkAnswer(
        @Nullable JsonNode result, @Nullable String error, boolean retriable) {

    public static LinkAnswer of(Object result) {
        return new LinkAnswer(LinkMessages.tree(result), null, false);
    }

    public static LinkAnswer failed(LinkException failure) {
        return new LinkAnswer(null, failure.getMessage(), failure.isRetriable());
    }

    /** @throws LinkException when the request has failed */
    public <T> T get(Class<T> type) {
        if (error != null) {
            throw new LinkException(error, retriable);
        }
        return LinkMessages.value(result, type);
    }
}
