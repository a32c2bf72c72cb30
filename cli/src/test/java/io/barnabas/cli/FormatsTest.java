package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The manual's table of formats has the number of every version, kind of message and kind of command that the sources have, so
 * that nobody adds or changes one without saying from which feature level on it is written.
 */
class FormatsTest {

    /** Tests run in their module's directory. */
    private static final Pattern VERSION =
            Pattern.compile("static final \\w+ VERSION(?:_WITH_\\w+)? = (\\d+);|\\.setFormatVersion\\((\\d+)\\)");
    /** An enum whose constants have codes that are stored or sent. */
    private static final Pattern CODE = Pattern.compile("(?m)^ +[A-Z_]+\\((\\d+)\\)[,;]$");

    /** A record that is one of several kinds where it is stored or sent. */
    private static final Pattern KIND = Pattern.compile("(?m)^ +@Tag\\((\\d+)\\)\\R +(?:public )?record ");

    private static final Pattern MESSAGE = Pattern.compile("(?ms)^message (\\w+) \\{$(.*?)^}$");
    private static final Pattern ONE_OF = Pattern.compile("(?s)oneof \\w+ \\{(.*?)}");
    private static final Pattern FIELD = Pattern.compile("\\w+ = (\\d+);");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| [^|]+ \\| `(\\w+)` \\| ([\\d, to]+) \\| \\d+ \\|$");

    @Test
    void theManualNamesEveryFormat() throws IOException {
        Map<String, Set<Integer>> told = new TreeMap<>();
        for (MatchResult row : all(ROW, Files.readString(Checkout.file("docs/reference/formats.md")))) {
            told.computeIfAbsent(row.group(1), name -> new HashSet<>()).addAll(numbers(row.group(2)));
        }
        Map<String, Set<Integer>> written = new TreeMap<>();
        for (String module : List.of(
                "metadata-quorum",
                "partition-log",
                "net/registry",
                "net/protocol",
                "net/transport",
                "net/broker",
                "net/features",
                "net/tables",
                "net/node")) {
            try (Stream<Path> files = Files.walk(Checkout.file(module).resolve("src/main"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    add(file, written);
                }
            }
        }

        assertThat(written).hasSizeGreaterThan(20);
        assertThat(written.keySet()).as("what the table names").containsAll(told.keySet());
        told.forEach((name, numbers) -> written.get(name).removeAll(numbers));
        written.values().removeIf(Set::isEmpty);
        assertThat(written)
                .as("numbers that the table 'Formats' of docs/reference/formats.md lacks")
                .isEmpty();
    }

    private static void add(Path file, Map<String, Set<Integer>> written) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".proto")) {
            for (MatchResult message : all(MESSAGE, Files.readString(file))) {
                for (MatchResult kinds : all(ONE_OF, message.group(2))) {
                    put(written, message.group(1), all(FIELD, kinds.group(1)));
                }
            }
        } else if (name.endsWith(".java")) {
            String source = Files.readString(file);
            // Versions of Kafka's protocol are short, but for a hello's.
            boolean isOurs = !source.contains("private static final short VERSION");
            put(written, name.replace(".java", ""), isOurs ? all(VERSION, source) : List.of());
            put(written, name.replace(".java", ""), all(KIND, source));
            put(written, name.replace(".java", ""), source.contains("(byte) code") ? all(CODE, source) : List.of());
        }
    }

    private static void put(Map<String, Set<Integer>> written, String name, List<MatchResult> numbers) {
        for (MatchResult number : numbers) {
            String digits = number.group(1) == null ? number.group(2) : number.group(1);
            written.computeIfAbsent(name, missing -> new HashSet<>()).add(Integer.valueOf(digits));
        }
    }

    /** As in {@code 1, 3 to 5}. */
    private static List<Integer> numbers(String text) {
        List<Integer> numbers = new ArrayList<>();
        for (String part : text.split(", ")) {
            String[] ends = part.split(" to ");
            for (int i = Integer.parseInt(ends[0]); i <= Integer.parseInt(ends[ends.length - 1]); i++) {
                numbers.add(i);
            }
        }
        return numbers;
    }

    private static List<MatchResult> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
