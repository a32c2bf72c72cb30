package io.barnabas.chaos.rules.everything;

/**
 * A record that a producer has tried to send, whatever became of it.
 *
 * @param number the number in its key, which grows with each record
 * @param topic the topic in which consumers find the record
 */
public record Attempt(String key, long number, String topic, long sentMs, Origin origin) {

    /**
     * The sender of a record.
     *
     * @param client the producer's transactional id, or a name that no other instance of a producer has
     * @param session the instance of the producer, whose records keep their order
     * @param transaction the number of the session's transaction, or 0 outside of one
     */
    public record Origin(String client, long session, int transaction) {

        public Origin nextTransaction() {
            return new Origin(client, session, transaction + 1);
        }
    }
}
