package io.barnabas.net.feature.share.partition;

import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.util.Optional;
import java.util.OptionalLong;

/** Chooses and reads the records that the members of a {@link SharedPartition} get. The partition's lock guards all calls. */
sealed interface Delivery permits BatchDelivery, OrderedDelivery {

    /** Whether this is the delivery that the settings ask for. */
    boolean suits(ShareSettings settings);

    /** Finishes the records that the log no longer has. */
    void trim();

    /** Returns the number of unfinished records that are expected to wait for no other. */
    long candidates(ShareSettings settings);

    /** Acquires records as {@link SharedPartition#acquire} does; empty when none is available now. */
    Optional<Found> acquire(String member, Demand demand, int maxBytes, boolean isFirst, ShareSettings settings);

    /** Returns an offset that makes a fetch worthwhile once the log has it; empty while something else is awaited. */
    OptionalLong nextOffset(ShareSettings settings);

    void close();
}
