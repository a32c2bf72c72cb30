package io.barnabas.net.node.data;

import io.barnabas.net.common.config.Voter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Makes and checks cluster ids. Generated ids have Kafka's shape, a UUID in base64 for URLs; operators may choose others.
 */
public final class ClusterId {

    /** The allowed ids in words, to end the sentence "allowed is". */
    public static final String ALLOWED = "1 to 64 letters, digits, '-', '_' or '.'";

    private static final Pattern SHAPE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private ClusterId() {}

    /** Returns a new random id. */
    public static String random() {
        return Uuid.randomUuid().toString();
    }

    /**
     * Derives the id of a cluster from its first voters, when the operator has given none: nodes with the same
     * {@code quorum.voters} belong together, and need nothing else to know the id.
     */
    public static String ofVoters(Collection<Voter> voters) {
        String list = voters.stream()
                .sorted(Comparator.comparingInt(Voter::nodeId))
                .map(voter -> voter.toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
        UUID name = UUID.nameUUIDFromBytes(list.getBytes(StandardCharsets.UTF_8));
        return new Uuid(name.getMostSignificantBits(), name.getLeastSignificantBits()).toString();
    }

    /** Whether a text is a valid cluster id. */
    public static boolean isValid(String text) {
        return SHAPE.matcher(text).matches();
    }
}
