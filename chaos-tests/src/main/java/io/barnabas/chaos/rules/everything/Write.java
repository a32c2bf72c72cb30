package io.barnabas.chaos.rules.everything;

/**
 * A record whose fate its producer knows. Times are milliseconds since the start of the plan.
 *
 * @param key unique among all records of the plan
 * @param topic the topic in which consumers find the record
 * @param partition -1 for a scheduled or aborted record
 * @param offset -1 for a scheduled or aborted record
 */
public record Write(String key, String topic, int partition, long offset, long sentMs, boolean isAborted) {

    boolean hasOffset() {
        return offset >= 0;
    }

    String describe() {
        return key + " (" + topic + (hasOffset() ? ":" + partition + " at offset " + offset : "") + ", sent at "
                + sentMs + " ms)";
    }
}
