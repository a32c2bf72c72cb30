import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Links a Barnabas cluster to Apache Kafka, and fails over. Arguments: Kafka's address, the standby's, the directory of `run`. */
final class KafkaAsSource {

    private static final List<String> MIRRORED = List.of("orders", "payments", "prices", "archive");
    private static final AclBinding APP_READS_ORDERS = allow("app", AclOperation.READ, ResourceType.TOPIC, "orders");
    private static final AclBinding APP_READS_PRICES = allow("app", AclOperation.READ, ResourceType.TOPIC, "prices");
    private static final ClientQuotaEntity APP = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "app"));

    private final String address;
    private final Path work;
    private final Cluster kafka;
    private final Cluster standby;

    private KafkaAsSource(String address, String servers, Path work) throws IOException {
        this.address = address;
        this.work = work;
        Map<String, Object> ofKafka = loginAtKafka("admin", "password-of-admin");
        ofKafka.put("bootstrap.servers", address);
        kafka = new Cluster(ofKafka);
        Properties file = new Properties();
        try (Reader reader = Files.newBufferedReader(work.resolve("cluster/client.properties"))) {
            file.load(reader);
        }
        Map<String, Object> ofStandby = new HashMap<>();
        file.forEach((name, value) -> ofStandby.put((String) name, value));
        ofStandby.put("bootstrap.servers", servers);
        standby = new Cluster(ofStandby);
    }

    public static void main(String[] arguments) throws Exception {
        KafkaAsSource test = new KafkaAsSource(arguments[0], arguments[1], Path.of(arguments[2]));
        test.fillKafka();
        test.wrongCredentialsAreRefused();
        test.mirrorsRecordsAndSettings();
        test.mirrorsGroupsRightsAndQuotas();
        test.followsChanges();
        test.holdsBackAnOpenTransaction();
        test.reportsGapsAndNewTopics();
        test.drains();
        test.refusesToReverse();
    }

    private void fillKafka() throws Exception {
        Checks.say("fill Kafka");
        kafka.create("orders", 3, Map.of("max.message.bytes", "2000000", "message.timestamp.type", "LogAppendTime"));
        kafka.create("payments", 1, Map.of("retention.ms", "-1"));
        kafka.create("prices", 1, Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01"));
        kafka.create("archive", 1, Map.of("remote.storage.enable", "true", "segment.ms", "100", "local.retention.ms", "100"));
        kafka.create("tmp-events", 1, Map.of("segment.ms", "100"));
        kafka.create("tmp-sessions", 1, Map.of());
        addUser(kafka, "mirror");
        addUser(kafka, "app");
        kafka.admin.createAcls(List.of(
                        allow("mirror", AclOperation.READ, ResourceType.TOPIC, "*"),
                        allow("mirror", AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, "*"),
                        allow("mirror", AclOperation.DESCRIBE, ResourceType.GROUP, "*"),
                        allow("mirror", AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster"),
                        allow("mirror", AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, "kafka-cluster"),
                        APP_READS_ORDERS,
                        APP_READS_PRICES))
                .all()
                .get();
        setQuota(1_000_000);

        kafka.write("orders", 3000);
        kafka.write("archive", 500);
        kafka.write("prices", 500, i -> "article " + i % 20);
        kafka.write("tmp-events", 10);
        kafka.write("tmp-sessions", 10);
        try (KafkaProducer<String, String> one = transactional("one");
                KafkaProducer<String, String> other = transactional("other")) {
            for (int i = 0; i < 20; i++) {
                begin(one, "committed " + i);
                begin(other, "aborted " + i);
                one.commitTransaction();
                other.abortTransaction();
            }
        }
        kafka.consume("billing", "payments", 7);
        // A further record rolls the segment, which can then be compacted or uploaded.
        kafka.write("prices", 1, _ -> "last");
        kafka.write("archive", 1);
        Checks.await("compaction in Kafka", 21, () -> kafka.read("prices").size());
        Checks.await("tiering in Kafka", true, () -> kafka.offset("archive", OffsetSpec.earliestLocal()) >= 500);
        Checks.check(kafka.read("archive").size() == 501, "Kafka does not serve its tiered records");
    }

    private void wrongCredentialsAreRefused() throws Exception {
        Checks.say("wrong credentials");
        create("paris", "^(?!tmp)", "password-of-another").show().fails().prints("(?i)login|authentication");
        Checks.check(!Checks.barnabas("link", "list").succeeds().has("paris"), "a refused link exists");
    }

    private void mirrorsRecordsAndSettings() throws Exception {
        Checks.say("plain, transactional, compacted and tiered topics");
        create("paris", "^(?!tmp)", "password-of-mirror").show().succeeds();
        for (String topic : MIRRORED) {
            awaitEqual(topic);
        }
        Checks.check(standby.read("payments").size() == 20, "the standby has not the 20 committed payments");
        Checks.check(standby.topics().stream().noneMatch(topic -> topic.matches("tmp.*|__remote.*")),
                "too many topics: " + standby.topics());
        Checks.await("a setting of the topic", "2000000", () -> standby.setting("orders", "max.message.bytes"));
        Checks.await("a setting of Kafka's broker", "864000000", () -> standby.setting("orders", "retention.ms"));
        Checks.await("the cleanup policy", "compact", () -> standby.setting("prices", "cleanup.policy"));
        Checks.refused("a write to a mirror topic", ApiException.class, () -> standby.write("orders", 1));
    }

    private void mirrorsGroupsRightsAndQuotas() throws Exception {
        Checks.say("groups, ACLs, quotas and users");
        Checks.await("the group's offsets", kafka.offsets("billing"), () -> standby.offsets("billing"));
        Checks.await("the ACLs", Set.of(APP_READS_ORDERS, APP_READS_PRICES), this::rightsOfApp);
        Checks.await("the quota", Map.of("consumer_byte_rate", 1_000_000.0), this::quotaOfApp);
        // Kafka does not give out the hashes of passwords, so the operator has to create the users.
        Checks.barnabasUntil("(?i)password.*\\bapp\\b|\\bapp\\b.*password", "link", "status", "paris").show();
        addUser(standby, "app");
        try (Cluster app = standby.as("app", "password-of-app")) {
            Checks.await("the records that app may read", 3000, () -> app.read("orders").size());
            Checks.refused("a read without an ACL", TopicAuthorizationException.class, () -> app.read("payments"));
        }
    }

    private void followsChanges() throws Exception {
        Checks.say("a new partition, a new topic, and changed settings, ACLs and quotas");
        kafka.admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(4))).all().get();
        kafka.create("returns", 2, Map.of());
        kafka.set("orders", "max.message.bytes", "3000000");
        kafka.admin.deleteAcls(List.of(APP_READS_PRICES.toFilter())).all().get();
        setQuota(2_000_000);
        Checks.await("Kafka's partitions", 4, () -> kafka.partitions("orders").size());
        kafka.write("orders", 400);
        kafka.write("returns", 50);
        Checks.check(kafka.read("orders").getLast().startsWith("3@"), "the new partition has no record");
        awaitEqual("orders");
        awaitEqual("returns");
        Checks.await("the changed setting", "3000000", () -> standby.setting("orders", "max.message.bytes"));
        Checks.await("the ACLs after a removal", Set.of(APP_READS_ORDERS), this::rightsOfApp);
        Checks.await("the changed quota", Map.of("consumer_byte_rate", 2_000_000.0), this::quotaOfApp);
    }

    private void holdsBackAnOpenTransaction() throws Exception {
        Checks.say("an open transaction");
        try (KafkaProducer<String, String> producer = transactional("one")) {
            long open = begin(producer, "late");
            kafka.write("payments", 1);
            // The link has seen both records when it knows that it lacks two offsets.
            Checks.barnabasUntil("\"recordsBehind\" ?: ?2\\b", "link", "status", "paris", "--output", "json");
            Checks.check(standby.offset("payments", OffsetSpec.latest()) == open, "the standby is beyond an open transaction");
            producer.commitTransaction();
        }
        Checks.await("the payments in Kafka", 22, () -> kafka.read("payments").size());
        awaitEqual("payments");
    }

    private void reportsGapsAndNewTopics() throws Exception {
        Checks.say("retention passes a paused link, and a topic is created again");
        create("scratch", "^tmp", "password-of-mirror").succeeds();
        awaitEqual("tmp-events");
        awaitEqual("tmp-sessions");
        List<String> sessions = standby.read("tmp-sessions");
        Checks.barnabas("link", "pause", "scratch").succeeds();

        kafka.write("tmp-events", 15);
        kafka.set("tmp-events", "retention.ms", "1");
        Checks.await("retention in Kafka", 25L, () -> kafka.offset("tmp-events", OffsetSpec.earliest()));
        kafka.set("tmp-events", "retention.ms", "-1");
        kafka.admin.deleteTopics(List.of("tmp-sessions")).all().get();
        kafka.create("tmp-sessions", 1, Map.of());
        kafka.write("tmp-sessions", 30);
        kafka.write("tmp-events", 5);
        Checks.check(standby.offset("tmp-events", OffsetSpec.latest()) == 10, "a paused link has fetched");

        Checks.barnabas("link", "resume", "scratch").succeeds();
        Checks.barnabasUntil("(?i)^(?=.*\"gap\")(?=.*\"topic.recreated\")", "link", "status", "scratch", "--output", "json");
        Checks.barnabas("link", "status", "scratch").show().fails()
                .prints("tmp-events").prints("\\b10\\b.*\\b2[45]\\b").prints("tmp-sessions");
        Checks.check(standby.read("tmp-sessions").equals(sessions), "records of two topics with one name are mixed");
        Checks.await("the records after the gap", true, () -> standby.read("tmp-events").containsAll(kafka.read("tmp-events")));
    }

    private void drains() throws Exception {
        Checks.say("a planned switch");
        kafka.write("orders", 5000);
        kafka.consume("billing", "payments", 5);
        Checks.barnabas("link", "failover", "paris", "--drain", "--compare-all").show().succeeds();

        for (String topic : MIRRORED) {
            Checks.check(standby.read(topic).equals(kafka.read(topic)), topic + " differs after the drain");
        }
        Checks.check(standby.offsets("billing").equals(kafka.offsets("billing")), "the group's offsets differ after the drain");
        long end = kafka.offset("payments", OffsetSpec.latest());
        Checks.check(standby.write("payments", 1) == end, "the first new record is not at Kafka's end " + end);
        List<String> payments = standby.read("payments");
        Checks.check(standby.consume("billing", "payments", 11).equals(payments.subList(12, 23)),
                "the group does not continue with its 13th record");
    }

    private void refusesToReverse() throws Exception {
        Checks.say("Kafka cannot follow");
        List<String> payments = kafka.read("payments");
        Checks.barnabas("link", "reverse", "paris", "--yes", "--old-config", loginFile("admin", "password-of-admin"))
                .show().fails().prints("Kafka");
        Checks.check(kafka.read("payments").equals(payments), "the refused reverse has changed Kafka");
    }

    private void awaitEqual(String topic) throws Exception {
        Checks.await("the records of " + topic, kafka.read(topic), () -> standby.read(topic));
        Checks.await("the end of " + topic, kafka.offset(topic, OffsetSpec.latest()), () -> standby.offset(topic, OffsetSpec.latest()));
    }

    private Checks.Outcome create(String link, String topics, String password) throws Exception {
        return Checks.barnabas("link", "create", link, "--from", address, "--topic", topics,
                "--source-config", loginFile("mirror", password));
    }

    private static Map<String, Object> loginAtKafka(String user, String password) {
        Map<String, Object> settings = new HashMap<>(Cluster.login(user, password));
        settings.put("security.protocol", "SASL_PLAINTEXT");
        return settings;
    }

    private String loginFile(String user, String password) throws IOException {
        Properties settings = new Properties();
        settings.putAll(loginAtKafka(user, password));
        Path file = work.resolve(user + ".properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            settings.store(writer, null);
        }
        return file.toString();
    }

    private KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer = kafka.producer(Map.of("transactional.id", id, "transaction.timeout.ms", "300000"));
        producer.initTransactions();
        return producer;
    }

    /** Begins a transaction with one payment, and returns its offset. */
    private static long begin(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        return producer.send(new ProducerRecord<>("payments", value)).get().offset();
    }

    private static void addUser(Cluster cluster, String name) throws Exception {
        ScramCredentialInfo mechanism = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        cluster.admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(name, mechanism, "password-of-" + name)))
                .all().get();
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private Set<AclBinding> rightsOfApp() throws Exception {
        return Set.copyOf(standby.admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .filter(rule -> rule.entry().principal().equals("User:app"))
                .toList());
    }

    private void setQuota(double bytesPerSecond) throws Exception {
        ClientQuotaAlteration.Op change = new ClientQuotaAlteration.Op("consumer_byte_rate", bytesPerSecond);
        kafka.admin.alterClientQuotas(List.of(new ClientQuotaAlteration(APP, List.of(change)))).all().get();
    }

    private Map<String, Double> quotaOfApp() throws Exception {
        return standby.admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().get(APP);
    }
}
