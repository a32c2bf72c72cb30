package io.barnabas.metadata.rules.limit;

import java.util.Locale;

/**
 * The estimated heap that one kind of state takes on a node.
 *
 * @param bytes may exceed the limit, for example after the heap was reduced
 */
public record StateUsage(StateLimit kind, long bytes, long limitBytes) {

    private static final int WARNING_PERCENT = 80;

    public long percent() {
        return 100 * bytes / Math.max(1, limitBytes);
    }

    public boolean isNearLimit() {
        return percent() >= WARNING_PERCENT;
    }

    /** The usage as a phrase. */
    public String describe() {
        return String.format(
                Locale.ROOT, "%s use %d%% of their %.1f MB of heap", kind.noun(), percent(), limitBytes / 1048576.0);
    }

    /** The message for a request that would add some bytes, and is not admitted. */
    public String refusal(long growth) {
        String size = growth < 1 << 20 ? "" : ", and the request needs " + (growth >> 20) + " MB";
        return "The request would exceed a limit: " + describe() + size + ". " + kind.advice() + ".";
    }
}
