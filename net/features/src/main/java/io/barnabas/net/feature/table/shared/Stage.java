package io.barnabas.net.feature.table.shared;

import io.barnabas.net.common.text.Words;

/**
 * The progress of a build that is made to replace another. Until it is {@link Step#SERVING}, the topic's name means the other.
 *
 * @param lackingRows the rows of the other build that it lacks, once it is {@link Step#UNCONFIRMED}; -1 if that is not known
 */
public record Stage(Step step, long lackingRows) {
    /** Also the stage of a build that has replaced none. */
    public static final Stage SERVING = new Stage(Step.SERVING, 0);

    public static final Stage BUILDING = new Stage(Step.BUILDING, 0);
    public static final Stage CONFIRMED = new Stage(Step.CONFIRMED, 0);

    /** Says what a build lacks that is {@link Step#UNCONFIRMED}. */
    public String lack(String topic) {
        return (lackingRows < 0 ? "it may lack rows" : "it lacks " + Words.count(lackingRows, "row")) + " of table "
                + topic + ", or their values, which the log and its schemas no longer give";
    }

    public enum Step {
        BUILDING,
        /** It has caught up, but lacks rows. */
        UNCONFIRMED,
        /** It serves once it has caught up, whatever it lacks. */
        CONFIRMED,
        SERVING
    }
}
