package io.barnabas.cli.shared;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Removes those settings of an application's client file that do not suit the clients of a command. */
final class ApplicationSettings {

    /** The application's identity, data formats, state and delivery guarantees, also with the prefixes of Kafka Streams. */
    private static final Pattern OWN = Pattern.compile("((\\w+\\.)?(consumer|producer|admin)\\.)?"
            + "(group\\.(instance\\.)?id|transactional\\.id|transaction\\.two\\..*|application\\..*|bootstrap\\.controllers"
            + "|(key|value)\\.(de)?serializer|default\\.(?!api\\.).*|.*\\.exception\\.handler|state\\.dir"
            + "|acks|retries|enable\\.idempotence|share\\.acknowledgement\\.mode)");

    private static final Pattern PLUGINS = Pattern.compile(
            "(.*\\.)?(interceptor\\.classes|metric\\.reporters|partition\\.assignment\\.strategy|rocksdb\\.config\\.setter)");
    private static final Set<String> CLASSIC_ONLY =
            Set.of("session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy");
    private static final Set<String> NOT_FOR_SHARE_GROUPS = Set.of(
            "auto.offset.reset",
            "enable.auto.commit",
            "isolation.level",
            "interceptor.classes",
            "group.protocol",
            "group.remote.assignor");
    private static final int MAX_IDEMPOTENT_IN_FLIGHT = 5;
    private static final int DEFAULT_REQUEST_TIMEOUT_MS = 30_000;
    private static final int DEFAULT_LINGER_MS = 5;

    private ApplicationSettings() {}

    static Map<String, Object> forAnyClient(Map<String, Object> file) {
        Map<String, Object> kept = new HashMap<>(file);
        kept.entrySet()
                .removeIf(setting -> OWN.matcher(setting.getKey()).matches()
                        || (PLUGINS.matcher(setting.getKey()).matches() && !areOnClassPath(setting.getValue())));
        // In librdkafka, these values select the default.
        kept.remove("connections.max.idle.ms", "0");
        kept.remove("compression.type", "inherit");
        return kept;
    }

    /** @param own the command's settings, which win */
    static Map<String, Object> forProducer(
            Map<String, Object> file, Map<String, Object> own, Consumer<String> warnings) {
        Map<String, Object> all = new HashMap<>(file);
        Object partitioner = all.get(ProducerConfig.PARTITIONER_CLASS_CONFIG);
        if (partitioner != null && !areOnClassPath(partitioner)) {
            all.remove(ProducerConfig.PARTITIONER_CLASS_CONFIG);
            warnings.accept("warning: partitioner.class=" + partitioner
                    + " is not available, so keys may go to other partitions than the application's");
        }
        if (!"false".equals(String.valueOf(own.get(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG)))
                && number(all, ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 0) > MAX_IDEMPOTENT_IN_FLIGHT) {
            all.remove(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
        }
        // Unlike Java's producer, librdkafka accepts fractions, and a delivery timeout below that of a request.
        all.computeIfPresent(
                ProducerConfig.LINGER_MS_CONFIG, (_, ms) -> ms.toString().replaceFirst("\\.\\d+$", ""));
        all.putAll(own);
        if (number(all, ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Long.MAX_VALUE)
                < number(all, ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, DEFAULT_REQUEST_TIMEOUT_MS)
                        + number(all, ProducerConfig.LINGER_MS_CONFIG, DEFAULT_LINGER_MS)) {
            all.remove(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG);
        }
        return all;
    }

    static Map<String, Object> forConsumer(Map<String, Object> file, Map<String, Object> own) {
        Object protocol = own.getOrDefault(
                ConsumerConfig.GROUP_PROTOCOL_CONFIG, file.getOrDefault(ConsumerConfig.GROUP_PROTOCOL_CONFIG, ""));
        Map<String, Object> all = new HashMap<>(file);
        all.keySet()
                .removeAll(
                        protocol.toString().strip().equalsIgnoreCase("consumer")
                                ? CLASSIC_ONLY
                                : Set.of("group.remote.assignor"));
        all.keySet().removeIf(key -> key.startsWith("share."));
        all.putAll(own);
        return all;
    }

    static Map<String, Object> forShareConsumer(Map<String, Object> file, Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(file);
        all.keySet().removeAll(CLASSIC_ONLY);
        all.keySet().removeAll(NOT_FOR_SHARE_GROUPS);
        all.putAll(own);
        return all;
    }

    private static boolean areOnClassPath(Object classes) {
        return Stream.of(classes.toString().split(","))
                .allMatch(name ->
                        ApplicationSettings.class.getResource("/" + name.strip().replace('.', '/') + ".class") != null);
    }

    /** Kafka's client reports a value that is not a number. */
    private static long number(Map<String, Object> settings, String key, long otherwise) {
        String value = String.valueOf(settings.get(key)).strip();
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : otherwise;
    }
}
