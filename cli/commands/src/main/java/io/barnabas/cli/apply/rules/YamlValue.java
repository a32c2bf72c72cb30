package io.barnabas.cli.apply.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Spelling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;
import picocli.CommandLine.TypeConversionException;

/**
 * A value in a YAML file, with its line. Every scalar but null is text, so that {@code no} and {@code 007} stay names. A value of the wrong
 * form is noted as a mistake and read as empty, so that one pass finds all mistakes.
 */
final class YamlValue {

    private static final String MERGE = "<<";
    private static final int MAX_MERGE_DEPTH = 20;

    /** Aliases let a small file stand for any number of values. */
    private static final int MAX_VALUES = 5_000_000;

    private static final Set<Tag> TAGS = Set.of(Tag.STR, Tag.NULL, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.MAP, Tag.SEQ);

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    /** The end of a document, unless a directive follows. The library needs {@code ---} after it, unlike YAML 1.2. */
    private static final Pattern DOCUMENT_END =
            Pattern.compile("(?<![^\\r\\n])\\.{3}(?=[ \\t]*+[#\\r\\n])(?=\\s)(?!(?:\\s|#.*+)*+%)");

    private final Node node;
    private final String name;
    private final int line;
    private final Reading reading;

    /** The state that the values of one file share. */
    private static final class Reading {
        final Set<Mistake> mistakes;
        int values;

        Reading(Set<Mistake> mistakes) {
            this.mistakes = mistakes;
        }
    }

    private YamlValue(Node node, String name, int line, Reading reading) {
        this.node = node;
        this.name = name;
        this.line = line;
        this.reading = reading;
        reading.values++;
    }

    /** Returns the documents that are not empty; none after a mistake of syntax. */
    static List<YamlValue> documents(String text, Set<Mistake> mistakes) {
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new FailsafeSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(MAX_VALUES)
                .build();
        Reading reading = new Reading(mistakes);
        List<YamlValue> documents = new ArrayList<>();
        try {
            for (Node root : new Compose(settings)
                    .composeAllFromString(DOCUMENT_END.matcher(text).replaceAll("---"))) {
                documents.add(new YamlValue(root, "the file", lineOf(root), reading));
            }
            return documents.stream().filter(document -> !document.isEmpty()).toList();
        } catch (MarkedYamlEngineException e) {
            mistakes.add(syntaxMistake(e));
        } catch (ReaderException e) {
            mistakes.add(new Mistake(
                    1
                            + (int) text.codePoints()
                                    .takeWhile(c -> c != e.getCodePoint())
                                    .filter(c -> c == '\n')
                                    .count(),
                    String.format(
                            Locale.ROOT,
                            "YAML cannot contain the character U+%04X; save the file as UTF-8",
                            e.getCodePoint())));
        } catch (YamlEngineException e) {
            mistakes.add(new Mistake(1, "invalid YAML: " + e.getMessage()));
        } catch (StackOverflowError e) {
            mistakes.add(new Mistake(1, "the file is nested too deeply"));
        }
        return List.of();
    }

    private static Mistake syntaxMistake(MarkedYamlEngineException failure) {
        int line = failure.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
        String context = failure.getContextMark()
                .filter(mark -> mark.getLine() + 1 != line)
                .map(mark -> " (" + failure.getContext() + " from line " + (mark.getLine() + 1) + ")")
                .orElse("");
        return new Mistake(line, "invalid YAML: " + failure.getProblem() + context);
    }

    private static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    /** The line of this value's key, or of the item in a list. */
    int line() {
        return line;
    }

    /** Whether the value is missing, or is a null without quotes. */
    boolean isEmpty() {
        return node instanceof ScalarNode scalar && scalar.isPlain() && NULLS.contains(scalar.getValue());
    }

    /** Whether this is a mapping in braces, as in JSON. */
    boolean isInBraces() {
        return node instanceof MappingNode mapping && mapping.getFlowStyle() == FlowStyle.FLOW;
    }

    void refuse(String message) {
        reading.mistakes.add(new Mistake(line, message));
    }

    private boolean isReadable() {
        if (reading.values > MAX_VALUES) {
            reading.mistakes.add(new Mistake(1, "with its aliases the file has more than " + MAX_VALUES + " values"));
            return false;
        }
        if (!TAGS.contains(node.getTag())) {
            refuse("the tag " + node.getTag().getValue() + " is not supported; put the value in quotes if it is text");
            return false;
        }
        return true;
    }

    /** Returns the entries of a mapping, with those that {@code <<} merges in. */
    Map<String, YamlValue> entries() {
        return entries(0);
    }

    private Map<String, YamlValue> entries(int depth) {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        if (isEmpty() || !isReadable()) {
            return entries;
        }
        if (!(node instanceof MappingNode mapping) || depth > MAX_MERGE_DEPTH) {
            refuse(
                    depth > MAX_MERGE_DEPTH
                            ? "'<<' is nested too deeply"
                            : name + " must have lines of the form 'KEY: VALUE'");
            return entries;
        }
        List<YamlValue> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            int keyLine = lineOf(entry.getKeyNode());
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                reading.mistakes.add(new Mistake(keyLine, "a key must be text; put it in quotes"));
                continue;
            }
            YamlValue value = new YamlValue(entry.getValueNode(), "'" + key.getValue() + "'", keyLine, reading);
            if (key.isPlain() && key.getValue().equals(MERGE)) {
                merged.addAll(value.oneOrMore());
            } else if (entries.putIfAbsent(key.getValue(), value) instanceof YamlValue first) {
                value.refuse(value.name + " is given twice; the first occurrence is on line " + first.line);
            }
        }
        merged.forEach(source -> source.entries(depth + 1).forEach(entries::putIfAbsent));
        return entries;
    }

    /** Returns the entries of a mapping that has fixed keys. */
    Map<String, YamlValue> fields(List<String> known, List<String> required) {
        Map<String, YamlValue> fields = entries();
        List<String> unknown =
                fields.keySet().stream().filter(key -> !known.contains(key)).toList();
        for (String key : unknown) {
            requireNonNull(fields.remove(key))
                    .refuse("unknown key '" + key + "'"
                            + Spelling.suggestion(key, known, "; expected " + String.join(", ", known)));
        }
        if (unknown.isEmpty() && (node instanceof MappingNode || isEmpty())) {
            required.stream()
                    .filter(key -> !fields.containsKey(key))
                    .forEach(key -> refuse("'" + key + "' is missing"));
        }
        return unknown.isEmpty() || required.isEmpty() ? fields : Map.of();
    }

    /** Returns the items of a list. */
    List<YamlValue> items() {
        if (isEmpty() || !isReadable()) {
            return List.of();
        }
        if (!(node instanceof SequenceNode sequence)) {
            refuse(name + " must be a list, with '- ' before each item");
            return List.of();
        }
        return sequence.getValue().stream()
                .map(item -> new YamlValue(item, "an item of " + name, lineOf(item), reading))
                .toList();
    }

    /** Returns the items of a list, or else this value alone. */
    List<YamlValue> oneOrMore() {
        return node instanceof SequenceNode ? items() : List.of(this);
    }

    /** Converts a scalar; an {@link IllegalArgumentException} of the parser is a mistake in this line. */
    <T> Optional<T> parse(Function<String, T> parser) {
        if (!isReadable()) {
            return Optional.empty();
        }
        if (isEmpty() || !(node instanceof ScalarNode scalar)) {
            refuse(name + (isEmpty() ? " has no value" : " must be text; put it in quotes, or below '|'"));
            return Optional.empty();
        }
        return convert(scalar.getValue(), parser);
    }

    /** Converts another text that stands in this line, such as the key. */
    <T> Optional<T> convert(String text, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException | TypeConversionException e) {
            refuse(Causes.message(e));
            return Optional.empty();
        }
    }

    /** Converts a field; empty when it is missing or has a mistake. */
    static <T> Optional<T> parse(Map<String, YamlValue> fields, String key, Function<String, T> parser) {
        return Optional.ofNullable(fields.get(key)).flatMap(value -> value.parse(parser));
    }
}
