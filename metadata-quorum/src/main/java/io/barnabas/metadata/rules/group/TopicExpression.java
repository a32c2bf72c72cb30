package io.barnabas.metadata.rules.group;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.regex.BoundedRegex;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A regular expression that matches whole names of topics. Its syntax is that of RE2, as in KIP-848: unlike Java's own,
 * it takes time linear in the name, whatever expression a client sends.
 */
final class TopicExpression {

    private final Pattern pattern;

    private TopicExpression(Pattern pattern) {
        this.pattern = pattern;
    }

    /** Returns what is wrong with an expression, empty when it is valid. */
    static Optional<String> validationError(String expression) {
        try {
            BoundedRegex.compile(expression);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(
                    "'" + expression + "' is not a valid RE2 regular expression: " + e.getDescription() + ".");
        }
    }

    /** Compiles a valid expression. */
    static TopicExpression of(String expression) {
        return new TopicExpression(Pattern.compile(expression));
    }

    /** Returns the topics that the expression matches now. */
    Set<String> topics(MetadataImage image) {
        Set<String> topics = new TreeSet<>();
        for (String topic : image.topics().keySet()) {
            if (pattern.matches(topic)) {
                topics.add(topic);
            }
        }
        return topics;
    }
}
