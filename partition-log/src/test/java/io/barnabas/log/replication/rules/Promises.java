package io.barnabas.log.replication.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The observed history of a partition's leaders, checked against the guarantees of replication. */
final class Promises {

    /** In the place of a record that was given up. */
    static final int GONE = 0;

    /** By epoch: its leader. */
    private final Office[] offices;
    /** What consumers may have read. */
    private final List<Committed> committed;
    /** Clients want no records below. */
    private int unwanted;

    /**
     * A leader.
     *
     * @param log what its log was when last seen
     * @param shownFrom where the log began that it showed first; -1 when it has not served yet
     * @param shownTo where the one begins that it showed last
     */
    private record Office(int leader, int[] log, int shownFrom, int shownTo) {}

    private record Committed(int record, int inEpoch) {}

    /** A promise does not hold. */
    static final class BrokenPromiseException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BrokenPromiseException(String message) {
            super(message);
        }
    }

    Promises(int epochs) {
        offices = new Office[epochs];
        committed = new ArrayList<>();
    }

    Promises(Promises before) {
        offices = before.offices.clone();
        committed = new ArrayList<>(before.committed);
        unwanted = before.unwanted;
    }

    /** How many records were committed. */
    int committed() {
        return committed.size();
    }

    /** Who leads an epoch. */
    int leader(int epoch) {
        return offices[epoch].leader();
    }

    /** A client gives up the records below an offset. */
    void giveUp(int offset) {
        unwanted = Math.max(unwanted, offset);
    }

    /** The metadata removes the records from an offset on: nothing is promised of them any more. */
    void truncate(int offset) {
        committed.subList(offset, committed.size()).clear();
        unwanted = Math.min(unwanted, offset);
        for (int epoch = 0; epoch < offices.length; epoch++) {
            Office office = offices[epoch];
            if (office != null) {
                offices[epoch] = new Office(
                        office.leader(),
                        office.log(),
                        Math.min(office.shownFrom(), offset),
                        Math.min(office.shownTo(), offset));
            }
        }
    }

    /** ElectionSafety: an epoch has one leader. LogSafety: a leader has all that was committed before its time. */
    void elected(int replica, int epoch, int[] log) {
        if (offices[epoch] != null && offices[epoch].leader() != replica) {
            throw new BrokenPromiseException(
                    "ElectionSafety: " + offices[epoch].leader() + " and " + replica + " lead epoch " + epoch);
        }
        for (int at = 0; at < committed.size(); at++) {
            if (committed.get(at).inEpoch() < epoch) {
                requireRecord(log, at, "the leader of epoch " + epoch);
            }
        }
    }

    private void requireRecord(int[] log, int at, String whose) {
        int record = committed.get(at).record();
        boolean held = log.length > at && (log[at] == record || log[at] == GONE && at < unwanted);
        if (!held) {
            throw new BrokenPromiseException(
                    "LogSafety: record " + record + " was committed at offset " + at + "; " + whose + " lacks it");
        }
    }

    /** CommittedIsVisibleForever: an offset never gets another record. */
    void commit(int epoch, int[] log, int highWatermark) {
        for (int at = 0; at < highWatermark; at++) {
            int record = log[at];
            if (at == committed.size()) {
                if (record == GONE) {
                    throw new BrokenPromiseException("the record at offset " + at + " was given up uncommitted");
                }
                committed.add(new Committed(record, epoch));
            } else if (committed.get(at).record() != record && (record != GONE || at >= unwanted)) {
                throw new BrokenPromiseException("CommittedIsVisibleForever: offset " + at + " had record "
                        + committed.get(at).record() + " and has " + record);
            } else if (committed.get(at).inEpoch() > epoch) {
                committed.set(at, new Committed(committed.get(at).record(), epoch));
            }
            for (int later = epoch + 1; later < offices.length; later++) {
                if (offices[later] != null) {
                    requireRecord(offices[later].log(), at, "the leader of epoch " + later);
                }
            }
        }
    }

    /** GivenUpForGood: what one leader shows no more, no later one shows again. */
    void seen(int replica, int epoch, int[] log, int startOffset, boolean serves) {
        Office before = offices[epoch];
        int from = before == null ? -1 : before.shownFrom();
        int to = before == null ? -1 : before.shownTo();
        offices[epoch] = new Office(replica, log, from < 0 && serves ? startOffset : from, serves ? startOffset : to);
        int last = -1;
        for (Office office : offices) {
            if (office != null && office.shownFrom() >= 0) {
                if (office.shownFrom() < last) {
                    throw new BrokenPromiseException("GivenUpForGood: the log began at offset " + last + ", "
                            + office.leader() + " shows it from " + office.shownFrom() + " on");
                }
                last = Math.max(last, office.shownTo());
            }
        }
    }

    /** @param names by replica, another name for it */
    void addTo(Fingerprint print, int[] names) {
        for (Office office : offices) {
            print.add(office == null ? -1 : names[office.leader()] * 31 + Arrays.hashCode(office.log()));
            if (unwanted > 0 && office != null) {
                print.add(office.shownFrom() * 64 + office.shownTo());
            }
        }
        committed.forEach(one -> print.add(one.record() * 64 + one.inEpoch()));
        print.add(unwanted);
    }

    @Override
    public String toString() {
        return committed.toString();
    }

    /** A log without the records below an offset. */
    static int[] without(int[] log, int start) {
        if (start == 0 || log[start - 1] == GONE) {
            return log;
        }
        int[] shorter = log.clone();
        Arrays.fill(shorter, 0, start, GONE);
        return shorter;
    }
}
