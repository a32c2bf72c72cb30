package io.barnabas.net.common.text;

/** The warning for groups whose offsets may be newer than their surviving output, when no earlier offsets are known. */
public final class SkippedInput {
    private SkippedInput() {}

    /** @param output the topics or partitions that may lack records */
    public static String warning(String output) {
        return "An application that writes to " + output
                + " may skip input whose output is missing. Before it starts, run"
                + " 'barnabas group reset-offsets GROUP --to-earliest', or use '--to-datetime TIME' with the"
                + " timestamp of the last input whose output has survived.";
    }
}
