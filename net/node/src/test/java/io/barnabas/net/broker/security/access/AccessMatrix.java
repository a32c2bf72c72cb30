package io.barnabas.net.broker.security.access;

import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.node.AllFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Sends a request of every API with one right after another, and notes how authorization refuses it. {@link #main} does so
 * with Apache Kafka; what it wrote is what {@link AccessMatrixTest} expects.
 */
final class AccessMatrix {

    private static final String TOPIC = "orders";
    private static final String NOTHING = "otherwise";

    /**
     * Those of a login or that need one, what Kafka's brokers do not answer but its controllers, and what they answer with a
     * plugin only.
     */
    private static final Set<ApiKeys> NOT_ASKED = EnumSet.of(
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKeys.PUSH_TELEMETRY,
            ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE);

    private AccessMatrix() {}

    /** A cluster whose client nobody knows, so that rules for everybody decide. */
    interface Cluster {
        KafkaSocket connect() throws IOException;

        TopicInfo topic();

        /** From now on these are the rules. */
        void allow(List<AccessRule> rules) throws Exception;
    }

    private static List<AccessRule> right(Operation operation, ResourceKind kind) {
        String name = kind == ResourceKind.CLUSTER ? ResourcePattern.CLUSTER_NAME : AccessRule.ANY;
        return List.of(new AccessRule(
                new ResourcePattern(kind, false, name), AccessRule.ANYBODY, AccessRule.ANY, operation, true));
    }

    private static Map<String, List<AccessRule>> rights() {
        Map<String, List<AccessRule>> rights = new LinkedHashMap<>();
        rights.put(NOTHING, List.of());
        Map<ResourceKind, List<Operation>> operations = new TreeMap<>(Map.of(
                ResourceKind.TOPIC,
                List.of(
                        Operation.READ,
                        Operation.WRITE,
                        Operation.CREATE,
                        Operation.DELETE,
                        Operation.ALTER,
                        Operation.DESCRIBE,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS),
                ResourceKind.GROUP,
                List.of(Operation.READ, Operation.DELETE, Operation.DESCRIBE),
                ResourceKind.TRANSACTIONAL_ID,
                List.of(Operation.WRITE, Operation.DESCRIBE),
                ResourceKind.CLUSTER,
                List.of(
                        Operation.CREATE,
                        Operation.ALTER,
                        Operation.DESCRIBE,
                        Operation.CLUSTER_ACTION,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS,
                        Operation.IDEMPOTENT_WRITE)));
        operations.forEach(
                (kind, all) -> all.forEach(operation -> rights.put(kind + ":" + operation, right(operation, kind))));
        List<AccessRule> readers = new ArrayList<>(right(Operation.READ, ResourceKind.TOPIC));
        readers.addAll(right(Operation.READ, ResourceKind.GROUP));
        rights.put("reader", List.copyOf(readers));
        readers.addAll(right(Operation.WRITE, ResourceKind.TRANSACTIONAL_ID));
        rights.put("reader in transactions", readers);
        List<AccessRule> writers = new ArrayList<>(right(Operation.WRITE, ResourceKind.TOPIC));
        writers.addAll(right(Operation.WRITE, ResourceKind.TRANSACTIONAL_ID));
        rights.put("writer in transactions", writers);
        return rights;
    }

    /** Lines such as {@code FETCH allowed: TOPIC:READ, reader}: the errors, and with which rights. */
    static List<String> of(Cluster cluster, Collection<Api<?, ?>> apis) throws Exception {
        Map<String, List<String>> outcomes = new TreeMap<>();
        for (Map.Entry<String, List<AccessRule>> right : rights().entrySet()) {
            cluster.allow(right.getValue());
            for (Api<?, ?> api : apis) {
                if (NOT_ASKED.contains(api.key())) {
                    continue;
                }
                outcomes.computeIfAbsent(api.key() + " " + errors(cluster, api), line -> new ArrayList<>())
                        .add(right.getKey());
            }
        }
        // What a client without rights hears is what it hears with all others that are not listed.
        return outcomes.entrySet().stream()
                .map(outcome -> outcome.getKey() + ": "
                        + (outcome.getValue().contains(NOTHING) ? NOTHING : String.join(", ", outcome.getValue())))
                .toList();
    }

    private static String errors(Cluster cluster, Api<?, ?> api) {
        short version = api.maxVersion();
        try (KafkaSocket client = cluster.connect()) {
            ApiMessage answer = client.call(
                    api.key(), version, Requests.typical(api.key(), version, cluster.topic()), ApiMessage.class);
            ByteBufferAccessor bytes = new ByteBufferAccessor(
                    MessageUtil.toByteBufferAccessor(answer, version).buffer());
            return AbstractResponse.parseResponse(api.key(), bytes, version).errorCounts().keySet().stream()
                    .map(Enum::name)
                    .filter(error -> error.endsWith("AUTHORIZATION_FAILED"))
                    .sorted()
                    .collect(Collectors.collectingAndThen(
                            Collectors.joining("+"), refusals -> refusals.isEmpty() ? "allowed" : refusals));
        } catch (IOException e) {
            return "closed";
        }
    }

    /**
     * Notes what Apache Kafka answers.
     *
     * @param arguments the port where everybody is User:ANONYMOUS, the properties with which an administrator logs in as
     *     KEY=VALUE, and the file to write
     */
    public static void main(String[] arguments) throws Exception {
        Map<String, Object> login = new LinkedHashMap<>();
        for (int i = 1; i < arguments.length - 1; i++) {
            int equals = arguments[i].indexOf('=');
            login.put(arguments[i].substring(0, equals), arguments[i].substring(equals + 1));
        }
        Path served = Files.createTempDirectory("matrix");
        try (FakeBroker broker = new FakeBroker(served);
                Admin admin = Admin.create(login)) {
            Files.write(
                    Path.of(arguments[arguments.length - 1]),
                    of(
                            new RealKafka(Integer.parseInt(arguments[0]), admin),
                            AllFeatures.apis(broker).served()));
        }
    }

    private record RealKafka(int port, Admin admin) implements Cluster {
        @Override
        public KafkaSocket connect() throws IOException {
            return new KafkaSocket(port);
        }

        @Override
        public TopicInfo topic() {
            try {
                var id = admin.describeTopics(List.of(TOPIC))
                        .allTopicNames()
                        .get()
                        .get(TOPIC)
                        .topicId();
                return new TopicInfo(
                        new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()),
                        TOPIC,
                        List.of(),
                        Map.of());
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void allow(List<AccessRule> rules) throws Exception {
            try {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                        .all()
                        .get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e;
                }
            }
            List<AclBinding> wanted = rules.stream().map(AclBindings::of).toList();
            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
            admin.createAcls(wanted).all().get();
            await().until(() -> Set.copyOf(
                            admin.describeAcls(AclBindingFilter.ANY).values().get())
                    .equals(Set.copyOf(wanted)));
        }
    }
}
