package io.barnabas.net.broker.objectstore;

import io.barnabas.net.broker.objectstore.HttpErrors.CredentialsException;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToIntFunction;

/** The repetition of failed requests to Azure and Google, as the S3 client does it by itself. */
final class HttpRetries {
    /** The status of a request that has no response, or only a part of one. */
    static final int NO_RESPONSE = 0;

    private HttpRetries() {}

    /** @param statusOf returns the HTTP status of a failure, or {@link #NO_RESPONSE} */
    static <T> T run(ToIntFunction<Exception> statusOf, HttpStore.Work<T> request) throws IOException {
        return Waits.IO.retry(
                (failure, attempts, _) -> {
                    int status = statusOf.applyAsInt(failure);
                    if (attempts == HttpStore.ATTEMPTS
                            || failure instanceof CredentialsException
                            || !isTransient(status)) {
                        return Optional.empty();
                    }
                    // Google answers 429 to the second write of a name within a second.
                    long leastMs = (status == 429 ? 1000L : 100L) * attempts;
                    return Optional.of(
                            Duration.ofMillis(ThreadLocalRandom.current().nextLong(leastMs, leastMs + 200)));
                },
                request::run);
    }

    /** After a 401, the next attempt may have a new token. */
    private static boolean isTransient(int status) {
        return switch (status) {
            case NO_RESPONSE, 401, 408, 429, 500, 502, 503, 504 -> true;
            default -> false;
        };
    }
}
