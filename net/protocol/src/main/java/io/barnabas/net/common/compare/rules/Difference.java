package io.barnabas.net.common.compare.rules;

import java.util.Optional;

/**
 * One fact of the source that does not hold for the result, or that could not be checked.
 *
 * @param property empty when the result lacks the whole item
 * @param result empty when the result lacks the property or the item
 * @param explanation why the command expects this difference; empty when it makes the copy a failure
 */
public record Difference(
        CopiedItem item, String property, String source, Optional<String> result, Optional<String> explanation) {

    public boolean isExpected() {
        return explanation.isPresent();
    }

    /** Whether the result has a greater number than the source; false when one of them is no number. */
    public boolean isGreaterInResult() {
        return excess() > 0;
    }

    /** Whether the result has a smaller number than the source; false when one of them is no number. */
    public boolean isSmallerInResult() {
        return excess() < 0;
    }

    private long excess() {
        return result.filter(number -> isNumber(number) && isNumber(source))
                .map(number -> Long.parseLong(number) - Long.parseLong(source))
                .orElse(0L);
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d{1,18}");
    }

    @Override
    public String toString() {
        return item + ": "
                + (property.isEmpty()
                        ? "missing in the copy; the source has " + source
                        : property + ": " + source + " in the source, " + result.orElse("missing") + " in the copy")
                + explanation.map(reason -> "; " + reason).orElse("");
    }
}
