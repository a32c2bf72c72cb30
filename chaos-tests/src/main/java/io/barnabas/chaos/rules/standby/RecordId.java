package io.barnabas.chaos.rules.standby;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity of a record, whose text is the record's value.
 *
 * @param round the round whose source received the record
 * @param sequence a number that grows within the round
 */
public record RecordId(int round, int sequence) {

    /** The identity of any value that no client of the run writes. */
    public static final RecordId FOREIGN = new RecordId(0, 0);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,9})/(\\d{1,9})");

    public static RecordId parse(String value) {
        Matcher matcher = TEXT.matcher(value);
        return matcher.matches()
                ? new RecordId(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)))
                : FOREIGN;
    }

    /** Returns the identity as one number, whose last nine digits are the sequence. */
    public long number() {
        return round * 1_000_000_000L + sequence;
    }

    @Override
    public String toString() {
        return round + "/" + sequence;
    }
}
