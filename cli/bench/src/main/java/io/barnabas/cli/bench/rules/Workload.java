package io.barnabas.cli.bench.rules;

import io.barnabas.cli.conditions.rules.Conditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A workload that a command runs on one cluster, or a comparison on both systems: {@code KIND[:KEY=VALUE]...}, such as
 * {@code produce:partitions=6:size=100}. In a comparison, one parameter may have two values, as in {@code lanes=1/8}. That
 * makes a pair of workloads, which take turns and are compared with each other.
 *
 * @param name the text that the user gave, with one value for each parameter
 * @param group the text that the user gave, which the two workloads of a pair share
 * @param kind the kind of the workload
 * @param parameters all parameters, with defaults for those that the text does not name
 */
public record Workload(String name, String group, Kind kind, Map<String, String> parameters) {

    /** The workloads of a comparison unless the user names others. Failovers come last, since they leave cold nodes. */
    public static final String USUAL = "end-to-end-2000:keyed=true:partitions=100:size=100,"
            + "produce-small:keyed=true:partitions=100,"
            + "produce:partitions=6,produce:partitions=100,"
            + "produce:partitions=1:batch=131072,produce:partitions=100:batch=131072,"
            + "end-to-end-1000:size=100,encoded,compacted,commits:groups=16,commits:groups=1,committing-consumers,"
            + "transactions:producers=8:partitions=4:offsets=true,"
            + "queue:consumers=4:partitions=6:per-poll=20:records=30000:hand-over=false,"
            + "partitions,failover-silent,failover";

    /** The size of a cluster, unless a workload names another. */
    public static final int NODES = 3;

    private static final int MAX_NODES = 32;

    /** The parameters that all workloads of a comparison have beside the {@link Conditions}. */
    private static final Map<String, String> COMMON =
            Map.of("nodes", Integer.toString(NODES), "lanes", "0", "kafka", "both");

    private static final Set<String> WORDS = Set.of("acks", "codec", "victim", "guarantee");
    private static final List<String> BOOLEAN = List.of("false", "true");
    private static final Map<String, List<String>> CHOICES = Map.of(
            "keyed",
            BOOLEAN,
            "offsets",
            BOOLEAN,
            "hand-over",
            BOOLEAN,
            "in-turn",
            BOOLEAN,
            "timed",
            List.of("commit", "whole"),
            "kafka",
            List.of("both", "default", "none"),
            "fault",
            List.of("kill", "freeze"),
            "client",
            List.of("stock", "plain"));
    private static final Set<String> POSITIVE = Set.of(
            "groups",
            "producers",
            "per-batch",
            "per-poll",
            "keys",
            "record-percent",
            "commit-percent",
            "offsets-mb",
            "batches",
            "nodes",
            "scans");
    private static final Pattern TWO_VALUES = Pattern.compile("=([^:/]*)/([^:]*)");
    private static final Pattern END_TO_END_AT = Pattern.compile("end-to-end-(\\d+)");

    /** Names of the OpenMessaging Benchmark's workloads with one producer, of 50,000 records a second, and one consumer. */
    private static final Pattern OPEN_MESSAGING = Pattern.compile("omb-1-topic-(\\d+)-partitions?-(\\d+)(k?)b");

    /** The kinds of workloads, with their parameters and defaults. Times are in seconds. */
    public enum Kind {
        /** Start the nodes. */
        START(""),
        /** Send records for {@code seconds}, or that many {@code records} if there is a number. */
        PRODUCE("seconds=60 records=0 size=1000 keyed=false partitions=1 producers=1 rate=-1 acks=all batch=16384"
                + " linger=5 codec=none warm-up=5 warm-up-limit=30"),
        /** Time records to a consumer, at a rate. */
        END_TO_END("rate=300 size=1000 keyed=false partitions=1 linger=0 batch=16384 seconds=60 warm-up=5"
                + " warm-up-limit=30"),
        /** Send a number of full batches to one partition at once, and time them together. */
        BURST("batches=20 size=16000 partitions=1 seconds=20 warm-up=5 warm-up-limit=30"),
        /** Read a topic from beginning to end. Here {@code warm-up} is a number of scans. */
        SCAN("records=500000 size=1000 batch=16384 partitions=1 consumers=1 scans=5 warm-up=2 warm-up-limit=30"),
        /** Fill a topic with keyed records, back it up, and time {@code barnabas restore} of it. */
        RESTORE("records=167000 size=1000 partitions=100 timeout=300"),
        /**
         * Kill or freeze leaders, or with {@code victim=coordinator} those of transactions. {@code interval} and the
         * producer's request {@code timeout} are milliseconds.
         */
        FAILOVER("victim=leader fault=kill kills=5 interval=5 timeout=30000 calm=2"),
        /** Stop a node for {@code down} seconds, and start it, while records and commits take shares of the links. */
        CATCH_UP("partitions=12 record-percent=40 commit-percent=10 down=30 timeout=180 warm-up=30"),
        /** Store offsets, and add a node under the same load. */
        JOIN("partitions=12 record-percent=40 commit-percent=10 offsets-mb=200 timeout=180 warm-up=10"),
        /** Make partitions, write to each, and let them rest. */
        PARTITIONS("partitions=1000 topics=1 rest=60"),
        /** Kill all nodes and start them; tell when each partition serves again. */
        RESTART("partitions=1000"),
        /**
         * Commit transactions that write to every partition, and with {@code offsets} commit an offset for each. With
         * {@code in-turn}, only one producer works at a time.
         */
        TRANSACTIONS("producers=10 partitions=1 offsets=false timed=commit in-turn=false rate=-1 size=100 seconds=20"
                + " warm-up=5 warm-up-limit=30"),
        /** Send keyed batches that are encoded in advance; {@code keys} is the number of different keys in a partition. */
        ENCODED("partitions=100 producers=2 per-batch=4 keys=400 size=140 rate=-1 seconds=20 warm-up=5"
                + " warm-up-limit=30"),
        /** Send such batches to a compacted topic, at a rate. */
        COMPACTED("partitions=6 producers=1 per-batch=200 keys=12800 size=140 rate=30000 seconds=20 warm-up=5"
                + " warm-up-limit=30"),
        /**
         * Commit an offset for every partition, with stock consumers or with a plain connection for each group. Stock
         * consumers can work {@code in-turn}, or {@code pause} for a random time of up to that many milliseconds.
         */
        COMMITS("groups=1 partitions=4 client=stock in-turn=false pause=0 seconds=20 warm-up=5 warm-up-limit=30"),
        /** Time keyed records, at a rate, to groups that commit after each poll. */
        COMMITTING_CONSUMERS("groups=5 partitions=12 rate=200 size=140 seconds=20 warm-up=5 warm-up-limit=30"),
        /** Time records beside a consumer that reads a backlog. */
        MIXED("records=300000 size=1000 partitions=6 producers=3 rate=1000 seconds=20 warm-up=5"),
        /** Time records to a share group, let it empty a topic, and with {@code hand-over} kill a member. */
        QUEUE("consumers=10 per-poll=500 records=200000 size=1000 partitions=1 rate=300 hand-over=true seconds=20"
                + " warm-up=5 warm-up-limit=30"),
        /** Run a Kafka Streams application; {@code guarantee} is its {@code processing.guarantee}. */
        STREAMS("records=300000 size=100 partitions=4 threads=2 guarantee=exactly_once_v2");

        private final Map<String, String> defaults;

        Kind(String defaults) {
            Map<String, String> parsed = new LinkedHashMap<>();
            Arrays.stream(defaults.split(" ")).filter(text -> !text.isEmpty()).forEach(text -> {
                String[] parts = text.split("=", 2);
                parsed.put(parts[0], parts[1]);
            });
            this.defaults = parsed;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public Workload {
        parameters = Map.copyOf(parameters);
    }

    /**
     * Parses a workload.
     *
     * @param changed values for parameters that the text does not name, used where the kind has them
     * @throws IllegalArgumentException with a message for a person, when there is no such workload
     */
    public static Workload parse(String text, Map<String, String> changed) {
        return parse(text, text, changed);
    }

    private static Workload parse(String text, String group, Map<String, String> changed) {
        String[] parts = text.replaceFirst("^omb:", "omb-").split(":");
        Map<String, String> parameters = new LinkedHashMap<>();
        Kind kind = kind(parts[0], parameters);
        Map<String, String> all = new LinkedHashMap<>(kind.defaults);
        all.putAll(new TreeMap<>(COMMON));
        Conditions.NONE.byName().forEach((key, value) -> all.put(key, value.toString()));
        if (kind != Kind.RESTORE) {
            // No other workload has a bucket.
            all.remove("bucket-ms");
        }
        changed.forEach((key, value) -> all.replace(key, value));
        for (String part : Arrays.asList(parts).subList(1, parts.length)) {
            String[] pair = part.split("=", 2);
            if (pair.length != 2) {
                throw new IllegalArgumentException("'" + part + "' in '" + text + "' is not KEY=VALUE");
            }
            parameters.put(pair[0], pair[1]);
        }
        parameters.forEach((key, value) -> {
            if (all.replace(key, value) == null) {
                throw new IllegalArgumentException(
                        "'" + key + "' in '" + text + "' is not a valid parameter; expected one of " + all.keySet());
            }
        });
        Workload workload = new Workload(text, group, kind, all);
        workload.requireValidValues();
        if (workload.countsWaits() && !parameters.containsKey("warm-up-limit")) {
            all.replace("warm-up-limit", "0");
        }
        if (kind == Kind.PRODUCE && workload.number("rate") > 0 && !parameters.containsKey("linger")) {
            // At a fixed rate, the result is a latency, in which lingering would hide the nodes.
            all.replace("linger", "0");
        }
        return new Workload(text, group, kind, all);
    }

    /** Returns the workload of a command, which has checked its options. The other parameters have their defaults. */
    public static Workload of(Kind kind, Map<String, ?> given) {
        Map<String, String> all = new LinkedHashMap<>(kind.defaults);
        given.forEach((key, value) -> Objects.requireNonNull(
                all.replace(key, String.valueOf(value instanceof Duration time ? time.toMillis() / 1e3 : value)), key));
        return new Workload(kind.toString(), kind.toString(), kind, all);
    }

    private static Kind kind(String name, Map<String, String> parameters) {
        Matcher rate = END_TO_END_AT.matcher(name);
        if (rate.matches()) {
            parameters.put("rate", rate.group(1));
            return Kind.END_TO_END;
        }
        Matcher openMessaging = OPEN_MESSAGING.matcher(name);
        if (openMessaging.matches()) {
            int unit = openMessaging.group(3).isEmpty() ? 1 : 1_024;
            parameters.put("partitions", openMessaging.group(1));
            parameters.put("size", Integer.toString(Integer.parseInt(openMessaging.group(2)) * unit));
            parameters.put("rate", "50000");
            parameters.put("linger", "1");
            parameters.put("batch", "131072");
            return Kind.END_TO_END;
        }
        if (name.equals("produce-small")) {
            parameters.put("size", "100");
            return Kind.PRODUCE;
        }
        if (name.equals("failover-silent")) {
            parameters.put("fault", "freeze");
            // A producer learns of a silent leader only when a request times out; the default of 30 s would hide the
            // cluster's own time.
            parameters.put("timeout", "500");
            return Kind.FAILOVER;
        }
        for (Kind kind : Kind.values()) {
            if (kind.toString().equals(name)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not a valid workload; expected one of "
                + Arrays.toString(Kind.values()) + ", produce-small, failover-silent, end-to-end-RATE or omb:NAME");
    }

    private void requireValidValues() {
        parameters.forEach((key, value) -> {
            List<String> choices = CHOICES.get(key);
            if (choices != null && !choices.contains(value)) {
                throw new IllegalArgumentException(
                        "'" + value + "' for " + key + " in '" + name + "' is not valid; expected one of " + choices);
            }
            try {
                if (choices == null && !WORDS.contains(key)) {
                    Double.parseDouble(value);
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        "'" + value + "' for " + key + " in '" + name + "' is not a number", e);
            }
            if (POSITIVE.contains(key) && integer(key) < 1) {
                throw new IllegalArgumentException(
                        "'" + value + "' for " + key + " in '" + name + "' must be at least 1");
            }
        });
        if (needsLimitedLink() && number("record-percent") + number("commit-percent") >= 100) {
            throw new IllegalArgumentException("the load of '" + name + "' must leave a part of the link free");
        }
        if (integer("nodes") > MAX_NODES || integer("lanes") < 0) {
            throw new IllegalArgumentException(
                    "'" + name + "' must have at most " + MAX_NODES + " nodes, and 0 or more lanes");
        }
        if (integer("nodes") != NODES && (needsLimitedLink() || kind == Kind.FAILOVER)) {
            throw new IllegalArgumentException("'" + name + "' needs " + NODES + " nodes");
        }
        if (kind == Kind.COMMITS && text("client").equals("plain") && (is("in-turn") || number("pause") != 0)) {
            throw new IllegalArgumentException("in-turn and pause in '" + name + "' need client=stock");
        }
        try {
            var _ = conditions();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("in '" + name + "', " + e.getMessage(), e);
        }
    }

    public Conditions conditions() {
        return Conditions.of(key -> parameters.containsKey(key) ? integer(key) : 0);
    }

    /** Whether the result depends on the waits of its conditions, and so hardly on how warm the nodes are. */
    public boolean countsWaits() {
        return !conditions().isNone();
    }

    public Shape shape() {
        return new Shape(
                integer("nodes"), integer("lanes"), countsWaits() || integer("nodes") > NODES, kind == Kind.RESTORE);
    }

    public boolean needsLimitedLink() {
        return kind == Kind.CATCH_UP || kind == Kind.JOIN;
    }

    /**
     * Parses several workloads; {@code produce} and {@code produce-small} are taken once for each number of partitions and
     * each size of records, unless they name theirs.
     */
    public static List<Workload> parseAll(
            List<String> texts, List<Integer> partitions, List<Integer> sizes, Map<String, String> changed) {
        List<Workload> all = new ArrayList<>();
        for (String text : texts) {
            boolean produce = text.startsWith("produce");
            boolean sized = text.startsWith("produce-small") || text.contains("size=");
            for (String some : produce && !text.contains("partitions=") ? multiplied("partitions", partitions) : ONCE) {
                for (String size : produce && !sized ? multiplied("size", sizes) : ONCE) {
                    all.addAll(parseGroup(text + some + size, changed));
                }
            }
        }
        return all.stream().distinct().toList();
    }

    private static List<Workload> parseGroup(String text, Map<String, String> changed) {
        Matcher pair = TWO_VALUES.matcher(text);
        if (!pair.find()) {
            return List.of(parse(text, changed));
        }
        if (text.indexOf('/') != text.lastIndexOf('/')) {
            throw new IllegalArgumentException(
                    "'" + text + "' has too many values; only one parameter may have two, and none more");
        }
        if (pair.group(1).equals(pair.group(2))) {
            throw new IllegalArgumentException("the two values in '" + text + "' must differ");
        }
        return Stream.of("=$1", "=$2")
                .map(value -> parse(pair.replaceFirst(value), text, changed))
                .toList();
    }

    private static final List<String> ONCE = List.of("");

    private static List<String> multiplied(String key, List<Integer> values) {
        return values.isEmpty()
                ? ONCE
                : values.stream().map(value -> ":" + key + "=" + value).toList();
    }

    public String text(String key) {
        return Objects.requireNonNull(parameters.get(key));
    }

    public double number(String key) {
        return Double.parseDouble(parameters.get(key));
    }

    public int integer(String key) {
        return (int) number(key);
    }

    public boolean is(String key) {
        return Boolean.parseBoolean(text(key));
    }

    public Duration seconds(String key) {
        return Duration.ofMillis(Math.round(number(key) * 1_000));
    }

    /** Returns the warm-up of a workload that counts it in seconds. */
    public WarmUp warmUp() {
        return parameters.containsKey("warm-up-limit")
                ? new WarmUp(seconds("warm-up"), seconds("warm-up-limit"))
                : WarmUp.fixed(seconds("warm-up"));
    }

    /** Returns the same workload, measured for that time at most. */
    public Workload shortenedTo(Duration time) {
        Map<String, String> changed = new LinkedHashMap<>(parameters);
        changed.computeIfPresent("seconds", (key, value) -> Long.toString(Math.min(integer(key), time.toSeconds())));
        return new Workload(name, group, kind, changed);
    }

    /** Returns the same workload for nodes that have already been warmed up with it for so many seconds. */
    public Workload afterWarmUpOf(double seconds) {
        Map<String, String> changed = new LinkedHashMap<>(parameters);
        changed.computeIfPresent(
                "warm-up-limit", (key, _) -> Long.toString(Math.max(0, Math.round(number(key) - seconds))));
        return new Workload(name, group, kind, changed);
    }
}
