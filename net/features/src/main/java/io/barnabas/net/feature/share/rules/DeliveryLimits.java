package io.barnabas.net.feature.share.rules;

/**
 * The limits of a share group's deliveries, as they are set now.
 *
 * @param lockMs how long a member may hold a record before it is delivered again
 * @param maxDeliveries a record is given up after this many deliveries
 * @param maxOpen how many delivered records may be unfinished; when there are that many, no new ones are delivered
 * @param retryMs how long a released record waits before it is delivered again; twice as long after each delivery
 * @param maxRetryMs the longest such wait
 */
public record DeliveryLimits(long lockMs, int maxDeliveries, int maxOpen, long retryMs, long maxRetryMs) {

    private static final int MAX_DOUBLINGS = 20;

    /**
     * Returns how long a released record waits for its next delivery.
     *
     * @param deliveries how often it was delivered so far
     */
    long waitMs(int deliveries) {
        return Math.min(maxRetryMs, retryMs << Math.min(MAX_DOUBLINGS, deliveries - 1));
    }

    /**
     * Returns how many records may be delivered together when one of them has been delivered {@code deliveries} times. A
     * record that makes its consumer fail thus takes fewer and fewer others down with it, and is alone on its last attempt.
     */
    long together(int deliveries, int wanted) {
        int half = Math.max(2, maxDeliveries / 2);
        if (maxDeliveries <= 2 || deliveries < half) {
            return Long.MAX_VALUE;
        }
        return deliveries + 1 >= maxDeliveries ? 1 : Math.max(1, wanted >> (deliveries - half + 1));
    }
}
