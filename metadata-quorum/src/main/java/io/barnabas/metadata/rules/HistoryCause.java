package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;

/** The procedure that begins a new history. */
public sealed interface HistoryCause {
    /** A cause whose command takes effect together with the new history. If it is refused, no history begins. */
    sealed interface OfLink extends HistoryCause {
        LinkCommand command();
    }

    /** @param node the node whose metadata survives */
    @Tag(1)
    record QuorumRecovery(@Tag(1) int node) implements HistoryCause {}

    /** The restore of a whole cluster. */
    @Tag(2)
    record Restore() implements HistoryCause {}

    @Tag(3)
    record Failover(@Tag(1) LinkCommand.FailOverLink command) implements OfLink {}

    @Tag(4)
    record Reverse(@Tag(1) LinkCommand.CreateReversingLink command) implements OfLink {}

    /** A producer that starts on a standby before the failover must not share its id with one of the source. */
    @Tag(5)
    record NewLink(@Tag(1) LinkCommand.CreateLink command) implements OfLink {}
}
