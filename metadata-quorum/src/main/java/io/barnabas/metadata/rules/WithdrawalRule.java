package io.barnabas.metadata.rules;

/**
 * Decides whether a node withdraws because of its metadata disk or {@linkplain ApplyProgress state machine}.
 * A slow disk is not enough: the other voters must have shown that
 * they are much faster without it. So a single voter never withdraws, and no node does when all disks are slow.
 */
public final class WithdrawalRule {

    private static final int CHECKS_TO_WITHDRAW = 2;

    /** The checks before a return. Each relapse doubles them, so that a disk that only fails under load moves groups rarely. */
    private static final int FEWEST_CHECKS_TO_RETURN = 5;

    private static final int MOST_CHECKS_TO_RETURN = 40;

    /** After this many checks, a withdrawal no longer counts as a relapse. */
    private static final int CHECKS_TO_FORGET = 300;

    private static final long TOLERATED_MS = 1_500;
    private static final int TOLERATED_FACTOR = 4;

    /** The result of one check of the disk. */
    public enum Check {
        /** The disk is fast. */
        FAST,
        /** The disk is slow, and the other voters are slow too, or are no majority. */
        OTHERS_SLOW,
        /** The disk is slow, but not far behind the other voters. */
        SLOW,
        /** The other voters have stored a new entry, and this node has not within {@link #toleratedMs}. */
        BEHIND
    }

    private boolean isWithdrawn;

    /** The consecutive checks that contradict {@link #isWithdrawn}. */
    private int streak;

    private int checksToReturn = FEWEST_CHECKS_TO_RETURN;
    private long checksSinceReturn = CHECKS_TO_FORGET;

    /** Returns how long a node may take for an entry that the others have stored in a given time. */
    public static long toleratedMs(long othersMs) {
        return Math.max(TOLERATED_MS, TOLERATED_FACTOR * othersMs);
    }

    /**
     * Takes the next check, and returns whether the node is withdrawn.
     *
     * @param hasLeader whether the quorum has a leader. If not, a recovered node returns at once, as it may have the longest log
     */
    public boolean next(Check check, boolean hasLeader) {
        if (isWithdrawn) {
            streak = check == Check.FAST || check == Check.OTHERS_SLOW ? streak + 1 : 0;
            if (streak >= checksToReturn || check == Check.FAST && !hasLeader) {
                isWithdrawn = false;
                streak = 0;
                checksSinceReturn = 0;
            }
        } else {
            checksSinceReturn++;
            streak = check == Check.BEHIND ? streak + 1 : 0;
            if (streak >= CHECKS_TO_WITHDRAW) {
                isWithdrawn = true;
                streak = 0;
                checksToReturn = checksSinceReturn > CHECKS_TO_FORGET
                        ? FEWEST_CHECKS_TO_RETURN
                        : Math.min(2 * checksToReturn, MOST_CHECKS_TO_RETURN);
            }
        }
        return isWithdrawn;
    }
}
