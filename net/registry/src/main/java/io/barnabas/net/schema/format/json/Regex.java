package io.barnabas.net.schema.format.json;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression whose matching is charged to a {@link WorkBudget}. RE2/J runs it in linear time where it can. Lookarounds, back
 * references and large counts go to Java's backtracking engine, which is stopped when the budget is spent.
 */
final class Regex {
    static final int MAX_LENGTH = 20_000;
    private static final int MAX_PROGRAM_SIZE = 5_000;
    private static final int UNITS_PER_ACCESS = 10;
    private static final int MAX_NESTING = 50;
    /** An empty lookahead. With transparent bounds it asks the input for its length, so that paths that read nothing are charged too. */
    private static final String TICK = "(?=)";

    private static final Pattern TOKEN = Pattern.compile(
            "\\\\[pPxN]\\{[^}]*}|\\\\c.|\\\\.|\\[\\^?]?|\\{([0-9]{1,10})(?:,([0-9]{0,10}))?}|.", Pattern.DOTALL);
    /** Quoting and comments, within which tokens mean something else. */
    private static final Pattern OPAQUE = Pattern.compile("\\\\Q|\\(\\?[a-zA-Z]*x");

    private static final Pattern LITERAL_START = Pattern.compile("\\^((?:[\\w-](?![?*{]))*+)[^|]*+");

    private final String text;
    private final String prefix;
    private final com.google.re2j.@Nullable Pattern linear;
    private final @Nullable Pattern backtracking;
    private final Shape shape;

    /** What a pass over the expression finds: the size of its program with counts unrolled, and its text with ticks. */
    private record Shape(long size, long largestCount, boolean plain, String ticking) {}

    /**
     * Compiles an expression of ECMAScript, or else one in the dialect of Java or RE2, which other registries have stored.
     *
     * @throws PatternSyntaxException if it is valid in none
     */
    static Regex of(String written, long maxProgramSize) {
        EcmaPattern.Translation translation = EcmaPattern.translate(written);
        String first = translation.looksForeign() ? written : translation.text();
        try {
            return new Regex(written, first, maxProgramSize);
        } catch (PatternSyntaxException e) {
            return new Regex(written, translation.looksForeign() ? translation.text() : written, maxProgramSize);
        }
    }

    private Regex(String written, String text, long maxProgramSize) {
        this.text = written;
        this.shape = scan(text);
        Matcher start = LITERAL_START.matcher(written);
        this.prefix = written.length() < 200 && start.matches() ? start.group(1) : "";
        boolean opaque = OPAQUE.matcher(text).find();
        boolean small = shape.plain() && shape.size() <= Math.min(MAX_PROGRAM_SIZE, maxProgramSize);
        this.linear = small && !opaque ? linear(text) : null;
        if (linear == null) {
            // A tick could give a stray quantifier something to repeat, so the syntax is checked without them.
            Pattern _ = Pattern.compile(text);
            this.backtracking = opaque ? null : Pattern.compile(shape.ticking());
        } else {
            this.backtracking = null;
        }
    }

    private static com.google.re2j.@Nullable Pattern linear(String text) {
        try {
            return com.google.re2j.Pattern.compile(text);
        } catch (com.google.re2j.PatternSyntaxException e) {
            return null;
        }
    }

    long programSize() {
        return linear == null ? 0 : shape.size();
    }

    /** Whether the literal beginnings of two expressions show that no text matches both. */
    boolean excludes(Regex other) {
        return !prefix.startsWith(other.prefix) && !other.prefix.startsWith(prefix);
    }

    boolean find(String input, WorkBudget budget) {
        budget.spend(WorkBudget.STEP);
        if (linear == null && backtracking == null) {
            throw new WorkBudget.Exceeded(
                    "the pattern " + Json.quote(text) + " uses \\Q or (?x), which JSON Schema does not support");
        }
        try {
            if (linear != null) {
                budget.spend(input.length() * (1 + shape.size() / 8));
                return linear.matcher(input).find();
            }
            return Objects.requireNonNull(backtracking)
                    .matcher(new Metered(input, budget, UNITS_PER_ACCESS + shape.largestCount()))
                    .useTransparentBounds(true)
                    .find();
        } catch (WorkBudget.Exceeded | StackOverflowError e) {
            // Java's engine recurses once for each repetition of a group.
            throw new WorkBudget.Exceeded("the pattern " + Json.quote(text) + " takes too many steps");
        }
    }

    private static Shape scan(String text) {
        StringBuilder ticking = new StringBuilder();
        Deque<Long> outer = new ArrayDeque<>();
        long size = 0;
        long last = 0;
        long largestCount = 0;
        int classes = 0;
        boolean plain = true;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            char first = token.group().charAt(0);
            long weight = token.group().regionMatches(true, 0, "\\p", 0, 2) ? 100 : 1;
            if (classes > 0) {
                plain &= first != '[' && !text.startsWith("&&", token.start());
                classes += first == '[' ? 1 : 0;
                classes -= first == ']' ? 1 : 0;
                size += weight - 1;
            } else if (token.group(1) != null) {
                String most = token.group(2) == null || token.group(2).isEmpty() ? token.group(1) : token.group(2);
                long count = Math.min(Long.parseLong(most), Integer.MAX_VALUE);
                largestCount = Math.max(largestCount, Long.parseLong(token.group(1)));
                last = Math.min(last * (count + 1), Integer.MAX_VALUE);
                size += last;
            } else {
                ticking.append("()|^$\\".indexOf(first) >= 0 && !closesFlags(text, token.start()) ? TICK : "");
                classes = first == '[' ? 1 : 0;
                if (first == '(') {
                    outer.push(size);
                    plain &= outer.size() <= MAX_NESTING;
                }
                size += weight;
                if (first == ')' && !outer.isEmpty()) {
                    last = Math.min(size - outer.pop(), Integer.MAX_VALUE);
                } else if ("?*+".indexOf(first) < 0) {
                    last = weight;
                }
            }
            ticking.append(token.group());
        }
        return new Shape(size, largestCount, plain, ticking.toString());
    }

    /** Whether the character ends flags such as {@code (?i)}. */
    private static boolean closesFlags(String text, int index) {
        int start = index;
        while (start > 0 && (Character.isLetter(text.charAt(start - 1)) || text.charAt(start - 1) == '-')) {
            start--;
        }
        return text.charAt(index) == ')' && text.startsWith("(?", start - 2);
    }

    /** An input that charges each access. */
    private record Metered(String input, WorkBudget budget, long unitsPerTick) implements CharSequence {
        @Override
        public int length() {
            budget.spend(unitsPerTick);
            return input.length();
        }

        @Override
        public char charAt(int index) {
            budget.spend(UNITS_PER_ACCESS);
            return input.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return input.subSequence(start, end);
        }

        @Override
        public String toString() {
            return input;
        }
    }
}
