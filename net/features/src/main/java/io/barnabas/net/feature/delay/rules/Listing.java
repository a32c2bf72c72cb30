package io.barnabas.net.feature.delay.rules;

import java.util.List;

/**
 * One page of the waiting records.
 *
 * @param waiting the number of all records that are not delivered yet
 * @param refused the number of those that the topic has refused
 * @param matching the number of records on all pages
 * @param records ordered by {@link Scheduled#place}
 * @param isIncomplete whether an open transaction hides records that were acknowledged
 */
public record Listing(long waiting, long refused, long matching, List<Scheduled> records, boolean isIncomplete) {

    public Listing incomplete() {
        return new Listing(waiting, refused, matching, records, true);
    }
}
