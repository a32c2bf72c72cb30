package io.barnabas.chaos.rules.everything;

import io.barnabas.cli.conditions.rules.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a plan: one line for the cluster, for each topic and for each step, as {@code WORD NAME=VALUE...}. */
public final class PlanText {

    private PlanText() {}

    public static List<String> lines(RandomPlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add("cluster seed=" + plan.seed() + " codec=" + plan.codec() + " max-value-bytes=" + plan.maxValueBytes()
                + " balance=" + plan.balanceMode()
                + (plan.aging().isScaled() ? " day-seconds=" + plan.aging().daySeconds() : "")
                + (plan.conditions().isNone() ? "" : " " + plan.conditions().text())
                + field("features", joined(plan.features().stream().sorted().map(PlanText::word))));
        for (PlanTopic topic : plan.topics()) {
            lines.add("topic name=" + topic.name() + " partitions=" + topic.partitions()
                    + field("replicas", topic.replicas()) + field("min-insync", topic.minInsync())
                    + field(
                            "features",
                            joined(topic.features().stream().sorted().map(PlanText::word))));
        }
        plan.steps().forEach(step -> lines.add(line(step)));
        return lines;
    }

    public static String line(PlanStep step) {
        return word(step.action())
                + field("topic", step.topic())
                + field("nodes", joined(step.nodes().stream().map(String::valueOf)))
                + field("value", step.value())
                + field("manner", step.manner() == PlanStep.Manner.ONCE ? "" : word(step.manner()))
                + field("pause", step.pauseSeconds() == 0 ? "" : Integer.toString(step.pauseSeconds()));
    }

    private static String field(String name, String value) {
        return value.isEmpty() ? "" : " " + name + "=" + value;
    }

    private static String field(String name, OptionalInt value) {
        return value.isEmpty() ? "" : field(name, Integer.toString(value.getAsInt()));
    }

    private static String joined(Stream<String> words) {
        return words.collect(Collectors.joining(","));
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Reads a plan. Empty lines are ignored, and {@code #} begins a comment.
     *
     * @throws IllegalArgumentException when the text is not a plan; the message names the line
     */
    public static RandomPlan parse(List<String> lines) {
        Function<List<PlanStep>, RandomPlan> plan = _ -> {
            throw new IllegalArgumentException("the plan has no line 'cluster'");
        };
        List<PlanTopic> topics = new ArrayList<>();
        List<PlanStep> steps = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String text =
                    lines.get(i).replace("\uFEFF", "").replaceFirst("#.*", "").strip();
            if (text.isEmpty()) {
                continue;
            }
            try {
                Line line = new Line(text);
                switch (line.word) {
                    case "cluster" -> plan = cluster(line, topics);
                    case "topic" -> topics.add(topic(line));
                    default -> steps.add(step(line));
                }
                if (!line.fields.isEmpty()) {
                    throw new IllegalArgumentException("unknown fields " + line.fields.keySet());
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + ": a number is not a whole one without a unit, or is too large: " + text,
                        e);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return plan.apply(steps);
    }

    private static Function<List<PlanStep>, RandomPlan> cluster(Line line, List<PlanTopic> topics) {
        long seed = Long.parseLong(line.required("seed"));
        String codec = line.required("codec");
        int maxValueBytes = line.number("max-value-bytes");
        String balance = line.required("balance");
        Aging aging = line.fields.containsKey("day-seconds") ? new Aging(line.number("day-seconds")) : Aging.NONE;
        Conditions conditions = Conditions.of(name -> line.optionalNumber(name).orElse(0));
        Set<RandomPlan.Feature> features = line.list("features")
                .map(word -> constant(RandomPlan.Feature.values(), word))
                .collect(Collectors.toSet());
        return steps -> new RandomPlan(seed, codec, maxValueBytes, balance, aging, conditions, features, topics, steps);
    }

    private static PlanTopic topic(Line line) {
        return new PlanTopic(
                line.required("name"),
                line.number("partitions"),
                line.optionalNumber("replicas"),
                line.optionalNumber("min-insync"),
                line.list("features")
                        .map(word -> constant(PlanTopic.Feature.values(), word))
                        .collect(Collectors.toSet()));
    }

    private static PlanStep step(Line line) {
        return new PlanStep(
                constant(Action.values(), line.word),
                line.list("nodes").map(Integer::valueOf).toList(),
                line.optional("topic", ""),
                line.optional("value", ""),
                constant(PlanStep.Manner.values(), line.optional("manner", "once")),
                Integer.parseInt(line.optional("pause", "0")));
    }

    private static <E extends Enum<E>> E constant(E[] all, String word) {
        return Stream.of(all)
                .filter(constant -> word(constant).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + word + "' is none of " + joined(Stream.of(all).map(PlanText::word))));
    }

    /** A line, with the fields that have not been read yet. */
    private static final class Line {

        final String word;
        final Map<String, String> fields = new TreeMap<>();

        Line(String text) {
            String[] words = text.split("\\s+", -1);
            word = words[0];
            for (String field : List.of(words).subList(1, words.length)) {
                String[] parts = field.split("=", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException("'" + field + "' is not NAME=VALUE");
                }
                fields.put(parts[0], parts[1]);
            }
        }

        String optional(String name, String otherwise) {
            return Objects.requireNonNullElse(fields.remove(name), otherwise);
        }

        String required(String name) {
            String value = optional(name, "");
            if (value.isEmpty()) {
                throw new IllegalArgumentException(word + " needs the field " + name);
            }
            return value;
        }

        int number(String name) {
            return Integer.parseInt(required(name));
        }

        OptionalInt optionalNumber(String name) {
            return fields.containsKey(name) ? OptionalInt.of(number(name)) : OptionalInt.empty();
        }

        Stream<String> list(String name) {
            return Stream.of(optional(name, "").split(",", -1)).filter(item -> !item.isEmpty());
        }
    }
}
