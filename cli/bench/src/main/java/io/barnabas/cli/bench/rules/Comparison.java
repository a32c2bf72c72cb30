package io.barnabas.cli.bench.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The results of two systems, side by side, and of the floor and of Kafka with fsync where they have any.
 *
 * @param baseline the name of the system that the other is compared with
 * @param candidate the name of the other system
 * @param settings how both were set up
 * @param runs all measurements
 * @param failures the failures, one line each
 */
public record Comparison(
        String baseline, String candidate, Map<String, String> settings, List<Run> runs, List<String> failures) {

    /** The name of the yardstick among the systems. */
    public static final String FLOOR = "floor";

    /** The name of the Kafka that syncs each batch. */
    public static final String SYNCING = "Kafka with fsync";

    public Comparison {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        runs = List.copyOf(runs);
        failures = List.copyOf(failures);
    }

    /**
     * One measurement of one system.
     *
     * @param cold whether the nodes should have been warm, and were not
     */
    public record Run(int round, String system, Measurement measurement, boolean cold) {

        public Run(int round, String system, Measurement measurement) {
            this(round, system, measurement, false);
        }
    }

    /**
     * One figure of one workload.
     *
     * @param baseline the baseline's values by round
     * @param candidate the candidate's values by round
     * @param floor the floor's values by round
     * @param syncing the values of Kafka with fsync by round
     * @param parts by system: the {@link Figure#parts} of all rounds, or the value of a round that has none
     * @param cold by system: the number of rounds in which it was cold
     */
    public record Row(
            String workload,
            String figure,
            String unit,
            Figure.Better better,
            Map<Integer, Double> baseline,
            Map<Integer, Double> candidate,
            Map<Integer, Double> floor,
            Map<Integer, Double> syncing,
            Map<String, List<Double>> parts,
            Map<String, Integer> cold) {

        /** Returns the same row with Kafka with fsync as its baseline. */
        public Row againstSyncing() {
            return new Row(workload, figure, unit, better, syncing, candidate, floor, syncing, parts, cold);
        }

        /** Whether the median of a system's values may be from a cold round: at least half of them are. */
        public boolean isCold(String system, Map<Integer, Double> values) {
            return better != Figure.Better.NEITHER
                    && !values.isEmpty()
                    && 2 * cold.getOrDefault(system, 0) >= values.size();
        }

        /** Returns the candidate's median over the floor's, when both were measured. */
        public Optional<Double> ratioToFloor() {
            return median(floor).flatMap(below -> median(candidate).flatMap(above -> ratio(below, above)));
        }

        /** Returns the parts of a system's measurements, if there are enough for a range. */
        public Optional<Sample> partsOf(String system) {
            return Optional.ofNullable(parts.get(system))
                    .filter(values -> values.size() > 1)
                    .map(Sample::new);
        }

        /** Returns the candidate's median over the baseline's, when both were measured. */
        public Optional<Double> ratio() {
            if (baseline.isEmpty() || candidate.isEmpty()) {
                return Optional.empty();
            }
            return ratio(median(baseline).orElseThrow(), median(candidate).orElseThrow());
        }

        /** Returns the ratios of single rounds; their lowest and highest are the spread. */
        public Optional<Sample> ratiosByRound() {
            List<Double> ratios = new ArrayList<>();
            baseline.forEach((round, value) -> {
                if (candidate.containsKey(round)) {
                    ratio(value, candidate.get(round)).ifPresent(ratios::add);
                }
            });
            return ratios.isEmpty() ? Optional.empty() : Optional.of(new Sample(ratios));
        }

        /** Whether the ratios of single rounds lie on both sides of 1, or at it. */
        public boolean isTie() {
            return better != Figure.Better.NEITHER
                    && ratiosByRound()
                            .filter(ratios -> ratios.lowest() <= 1 && ratios.highest() >= 1)
                            .isPresent();
        }

        private static Optional<Double> ratio(double below, double above) {
            return below == 0 ? Optional.empty() : Optional.of(above / below);
        }

        public static Optional<Double> median(Map<Integer, Double> values) {
            return values.isEmpty() ? Optional.empty() : Optional.of(new Sample(List.copyOf(values.values())).median());
        }

        /**
         * Whether the candidate's median is better; empty when the figure has no better way, when both are equal, or when
         * one was not measured.
         */
        public Optional<Boolean> isBetter() {
            Optional<Double> theirs = median(baseline);
            Optional<Double> ours = median(candidate);
            if (better == Figure.Better.NEITHER
                    || theirs.isEmpty()
                    || ours.isEmpty()
                    || theirs.get().equals(ours.get())) {
                return Optional.empty();
            }
            return Optional.of(better == Figure.Better.HIGHER == ours.get() > theirs.get());
        }
    }

    private record Key(String workload, String figure, String unit) {}

    /** Returns every figure of every workload, in the order in which they were measured first. */
    public List<Row> rows() {
        Map<Key, Row> rows = new LinkedHashMap<>();
        for (Run run : runs) {
            for (Figure figure : run.measurement().figures()) {
                Key key = new Key(run.measurement().workload(), figure.name(), figure.unit());
                Row row = rows.computeIfAbsent(
                        key,
                        absent -> new Row(
                                key.workload(),
                                key.figure(),
                                key.unit(),
                                figure.better(),
                                new TreeMap<>(),
                                new TreeMap<>(),
                                new TreeMap<>(),
                                new TreeMap<>(),
                                new TreeMap<>(),
                                new TreeMap<>()));
                valuesOf(run.system(), row).put(run.round(), figure.value());
                row.parts()
                        .computeIfAbsent(run.system(), absent -> new ArrayList<>())
                        .addAll(figure.parts().isEmpty() ? List.of(figure.value()) : figure.parts());
                if (run.cold()) {
                    row.cold().merge(run.system(), 1, Integer::sum);
                }
            }
        }
        return List.copyOf(rows.values());
    }

    private Map<Integer, Double> valuesOf(String system, Row row) {
        return switch (system) {
            case FLOOR -> row.floor();
            case SYNCING -> row.syncing();
            default -> system.equals(baseline) ? row.baseline() : row.candidate();
        };
    }

    public boolean has(String system) {
        return runs.stream().anyMatch(run -> run.system().equals(system));
    }

    /** Returns what a reader must know about the measurements of any round, such as a load that fell behind its rate. */
    public List<String> notes() {
        Map<String, Set<String>> workloadsByNote = new LinkedHashMap<>();
        for (Run run : runs) {
            for (Measurement.Note note : run.measurement().notes()) {
                workloadsByNote
                        .computeIfAbsent(run.system() + ", " + note.text(), absent -> new LinkedHashSet<>())
                        .add("`" + run.measurement().workload() + "`"
                                + (note.detail().isEmpty() ? "" : " (" + note.detail() + ")"));
            }
        }
        return workloadsByNote.entrySet().stream()
                .map(note -> note.getKey() + ": " + String.join(", ", note.getValue()) + ".")
                .toList();
    }

    /** Returns the workloads, in the order in which they were measured first. */
    public List<String> workloads() {
        return runs.stream().map(run -> run.measurement().workload()).distinct().toList();
    }
}
