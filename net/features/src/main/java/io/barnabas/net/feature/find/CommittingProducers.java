package io.barnabas.net.feature.find;

import io.barnabas.net.admin.message.find.Findings.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of {@link CurrentMetadata#committingProducers} for one search, read when it is first needed. For one thread. */
final class CommittingProducers {
    private final Supplier<Optional<Set<Long>>> source;
    private boolean isRead;
    private @Nullable Set<Long> ids;

    CommittingProducers(Supplier<Optional<Set<Long>>> source) {
        this.source = source;
    }

    Set<Long> ids() throws SearchStoppedException {
        if (!isRead) {
            isRead = true;
            ids = source.get().orElse(null);
        }
        if (ids == null) {
            throw new SearchStoppedException(
                    Reason.OPEN_TRANSACTION,
                    "a transaction has a match, and the metadata quorum has not confirmed that it is still open");
        }
        return ids;
    }
}
