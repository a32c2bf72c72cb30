package io.barnabas.net.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An administrator with Kafka's own client gives users passwords, rights and quotas, and they find them in force. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SecurityAdminTest {

    private static final String USER = "User:anna";
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    @TempDir
    private Path directory;

    private ServedBroker served;
    private Admin admin;

    @BeforeEach
    void serve() throws Exception {
        FakeBroker broker = new FakeBroker(
                directory,
                FakeBroker.settings(
                        Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")));
        String proof = ScramCredentialUtils.credentialToString(
                new ScramFormatter(org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256)
                        .generateCredential("root", 4096));
        broker.quorum()
                .apply(new MetadataCommand.ChangeUsers(List.of(
                        new MetadataCommand.UserChange("admin", MECHANISM.mechanismName(), Optional.of(proof)))));
        served = new ServedBroker(broker, security(broker));
        admin = Admin.create(client("admin", "root"));
    }

    private static ListenerSecurity security(FakeBroker broker) {
        return new ListenerSecurity(
                Optional.empty(),
                Optional.of(new Mechanisms(
                        new Mechanisms.Settings(
                                List.of(MECHANISM.mechanismName()), Duration.ZERO, Duration.ZERO, Optional.empty()),
                        () -> current(broker).users(),
                        System::currentTimeMillis)),
                new AccessControl(
                        new AccessControl.Settings(true, Set.of("User:admin"), false),
                        () -> current(broker).rules()),
                new ClientQuotas(() -> current(broker).quotas(), 1));
    }

    private static Security current(FakeBroker broker) {
        return broker.quorum().image().security();
    }

    @AfterEach
    void stop() {
        admin.close();
        served.close();
    }

    private static AclBinding rule(ResourceType type, String name, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(USER, "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void rulesAreAddedFoundAndTakenAway() throws Exception {
        AclBinding read = rule(ResourceType.TOPIC, "orders", PatternType.LITERAL, AclOperation.READ);
        AclBinding write = rule(ResourceType.TOPIC, "ord", PatternType.PREFIXED, AclOperation.WRITE);
        AclBinding group = rule(ResourceType.GROUP, "*", PatternType.LITERAL, AclOperation.READ);
        admin.createAcls(List.of(read, write, group)).all().get();
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
                .containsExactlyInAnyOrder(read, write, group);
        AclBindingFilter aboutOrders = new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.TOPIC, "orders", PatternType.MATCH),
                AccessControlEntryFilter.ANY);
        assertThat(admin.describeAcls(aboutOrders).values().get()).containsExactlyInAnyOrder(read, write);
        assertThat(admin.deleteAcls(List.of(aboutOrders)).all().get()).containsExactlyInAnyOrder(read, write);
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(group);

        AclBinding nobody = new AclBinding(
                read.pattern(), new AccessControlEntry("anna", "*", AclOperation.READ, AclPermissionType.ALLOW));
        assertThatThrownBy(() -> admin.createAcls(List.of(nobody)).all().get())
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("User:name");
    }

    @Test
    void aClusterThatAppliesNoRulesKeepsNone() throws Exception {
        try (ServedBroker without = new ServedBroker(new FakeBroker(directory.resolve("other")));
                Admin other = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + without.port()))) {
            AclBinding read = rule(ResourceType.TOPIC, "orders", PatternType.LITERAL, AclOperation.READ);
            assertThatThrownBy(() -> other.createAcls(List.of(read)).all().get())
                    .hasCauseInstanceOf(SecurityDisabledException.class);
            assertThatThrownBy(() ->
                            other.describeAcls(AclBindingFilter.ANY).values().get())
                    .hasCauseInstanceOf(SecurityDisabledException.class);
        }
    }

    @Test
    void aUserIsLetInWithHisPasswordAndToWhatIsAllowed() throws Exception {
        served.broker().createTopic("orders", 1);
        assertThatThrownBy(() -> write("orders", "secret")).isInstanceOf(SaslAuthenticationException.class);
        admin.alterUserScramCredentials(List.of(
                        new UserScramCredentialUpsertion("anna", new ScramCredentialInfo(MECHANISM, 4096), "secret")))
                .all()
                .get();
        assertThat(admin.describeUserScramCredentials().all().get().get("anna").credentialInfos())
                .containsExactly(new ScramCredentialInfo(MECHANISM, 4096));
        assertThatThrownBy(() -> write("orders", "secret")).isInstanceOf(TopicAuthorizationException.class);
        admin.createAcls(List.of(rule(ResourceType.TOPIC, "orders", PatternType.LITERAL, AclOperation.WRITE)))
                .all()
                .get();
        assertThat(write("orders", "secret")).isZero();

        assertThatThrownBy(() -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "anna", new ScramCredentialInfo(MECHANISM, 20_000), "secret")))
                        .all()
                        .get())
                .hasCauseInstanceOf(UnacceptableCredentialException.class);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("anna", MECHANISM)))
                .all()
                .get();
        assertThatThrownBy(() -> admin.alterUserScramCredentials(
                                List.of(new UserScramCredentialDeletion("anna", MECHANISM)))
                        .all()
                        .get())
                .hasCauseInstanceOf(ResourceNotFoundException.class);
        assertThatThrownBy(() -> write("orders", "secret")).isInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void whoeverWritesMoreThanHisQuotaIsHeldBack() throws Exception {
        aUserMayWrite();
        ClientQuotaEntity anna = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "anna"));
        Map<String, String> everyone = new HashMap<>();
        everyone.put(ClientQuotaEntity.CLIENT_ID, null);
        admin.alterClientQuotas(List.of(
                        new ClientQuotaAlteration(
                                anna, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 20_000.0))),
                        new ClientQuotaAlteration(
                                new ClientQuotaEntity(everyone),
                                List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1e6)))))
                .all()
                .get();
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.contains(
                                List.of(ClientQuotaFilterComponent.ofEntity(ClientQuotaEntity.USER, "anna"))))
                        .entities()
                        .get())
                .isEqualTo(Map.of(anna, Map.of("producer_byte_rate", 20_000.0)));
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .hasSize(2);

        long beganNs = System.nanoTime();
        try (KafkaProducer<byte[], byte[]> producer = producer("secret")) {
            for (int i = 0; i < 8; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[10_000])).get();
            }
            double throttled = (double) producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
                    .findFirst()
                    .orElseThrow()
                    .metricValue();
            assertThat(throttled).isPositive();
        }
        // 80 kB at 20 kB/s, of which the first second's worth is free, and after the last nobody waits.
        assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isGreaterThanOrEqualTo(Duration.ofMillis(2_000));

        assertThatThrownBy(() -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                anna, List.of(new ClientQuotaAlteration.Op("connection_creation_rate", 1.0)))))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidRequestException.class);
    }

    @Test
    void aDeadLetterTopicIsSetOnlyByUsersWhoMayWriteToIt() throws Exception {
        aUserMayWrite();
        admin.createAcls(List.of(
                        rule(ResourceType.GROUP, "mine", PatternType.LITERAL, AclOperation.ALTER_CONFIGS),
                        rule(ResourceType.TOPIC, "dlq.mine", PatternType.LITERAL, AclOperation.WRITE)))
                .all()
                .get();
        try (Admin anna = Admin.create(client("anna", "secret"))) {
            assertThatThrownBy(() -> setDeadLetterTopic(anna, "dlq.payments"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class)
                    .hasMessageContaining("dlq.payments");
            setDeadLetterTopic(anna, "dlq.mine");
            setDeadLetterTopic(admin, "dlq.payments");
            // AlterConfigs repeats the settings that stay.
            setDeadLetterTopic(anna, "dlq.payments");
            setDeadLetterTopic(anna, "");
        }
    }

    private static void setDeadLetterTopic(Admin user, String topic) throws Exception {
        AlterConfigOp set = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", topic), AlterConfigOp.OpType.SET);
        user.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "mine"), List.of(set)))
                .all()
                .get();
    }

    private void aUserMayWrite() throws Exception {
        served.broker().createTopic("orders", 1);
        admin.alterUserScramCredentials(List.of(
                        new UserScramCredentialUpsertion("anna", new ScramCredentialInfo(MECHANISM, 4096), "secret")))
                .all()
                .get();
        admin.createAcls(List.of(rule(ResourceType.TOPIC, "orders", PatternType.LITERAL, AclOperation.WRITE)))
                .all()
                .get();
    }

    private long write(String topic, String password) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(password)) {
            return producer.send(new ProducerRecord<>(topic, new byte[1])).get().offset();
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    private KafkaProducer<byte[], byte[]> producer(String password) {
        return new KafkaProducer<>(client("anna", password), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Map<String, Object> client(String user, String password) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + served.port(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                MECHANISM.mechanismName(),
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";",
                "request.timeout.ms",
                "5000");
    }
}
