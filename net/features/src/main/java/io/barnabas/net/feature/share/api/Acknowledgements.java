package io.barnabas.net.feature.share.api;

import io.barnabas.net.feature.share.rules.Acknowledgement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A member's acknowledgements for the records of one partition, read from the batches of its request. */
final class Acknowledgements {

    private static final Acknowledgement.Kind[] KINDS = Acknowledgement.Kind.values();

    private final List<Acknowledgement> said = new ArrayList<>();
    private boolean invalid;

    /**
     * Adds a batch.
     *
     * @param kinds one acknowledgement type for all records of the batch, or one for each
     * @param mayRenew whether the request may renew acquisition locks
     */
    void add(long firstOffset, long lastOffset, List<Byte> kinds, boolean mayRenew) {
        boolean oneForAll = kinds.size() == 1;
        long length = lastOffset - firstOffset + 1;
        invalid |= length <= 0 || !oneForAll && kinds.size() != length;
        for (int i = 0; i < kinds.size() && !invalid; i++) {
            byte kind = kinds.get(i);
            invalid = kind < 0 || kind >= KINDS.length || KINDS[kind] == Acknowledgement.Kind.RENEW && !mayRenew;
            if (!invalid) {
                add(firstOffset + i, oneForAll ? lastOffset : firstOffset + i, KINDS[kind]);
            }
        }
    }

    private void add(long firstOffset, long lastOffset, Acknowledgement.Kind kind) {
        Acknowledgement before = said.isEmpty() ? null : said.getLast();
        if (before != null && before.kind() == kind && before.lastOffset() + 1 == firstOffset) {
            said.removeLast();
            said.add(new Acknowledgement(before.firstOffset(), lastOffset, kind));
        } else {
            said.add(new Acknowledgement(firstOffset, lastOffset, kind));
        }
    }

    /** Returns all acknowledgements; empty when any of them is invalid. */
    Optional<List<Acknowledgement>> said() {
        return invalid ? Optional.empty() : Optional.of(said);
    }
}
