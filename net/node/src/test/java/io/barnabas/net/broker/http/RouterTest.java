package io.barnabas.net.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.metrics.Metric;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.balance.BalancePage;
import io.barnabas.net.feature.console.AclCheckPage;
import io.barnabas.net.feature.console.ChartHistory;
import io.barnabas.net.feature.console.KafkaPage;
import io.barnabas.net.feature.console.ListenersPage;
import io.barnabas.net.feature.console.NodePage;
import io.barnabas.net.feature.console.RecordsPage;
import io.barnabas.net.feature.console.TopicsPage;
import io.barnabas.net.feature.copy.link.LinksPage;
import io.barnabas.net.feature.share.page.DeadLettersPage;
import io.barnabas.net.feature.share.page.QueuePage;
import io.barnabas.net.feature.telemetry.ClientsPage;
import io.barnabas.net.feature.tier.StoragePage;
import io.barnabas.net.node.AllFeatures;
import io.barnabas.net.node.NodeServices;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.Certificates;
import io.barnabas.net.tls.ListenerTls;
import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RouterTest {

    private static final String OF_REMOTE_STORAGE = "barnabas_storage_.*|.*_remote.*";
    private static final Pattern NAME = Pattern.compile("\\b(?:kafka|barnabas)_[a-z0-9_]+");

    @TempDir
    private Path directory;

    private final HttpClient user = HttpClient.newHttpClient();
    private FakeBroker broker;
    private NodeServices features;
    private ServedBroker served;

    @BeforeEach
    void serve() throws Exception {
        broker = new FakeBroker(directory);
        features = AllFeatures.services(broker);
        served = new ServedBroker(broker, ListenerSecurity.NONE, features::apis);
        broker.createTopic("orders", 2);
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + served.port(), "linger.ms", "0");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 200; i++) {
                producer.send(new ProducerRecord<>("orders", i % 2, "key-" + i, "{\"number\":" + i + "}"))
                        .get();
            }
        }
    }

    @AfterEach
    void stop() {
        user.close();
        served.close();
    }

    private HttpListener open() throws IOException {
        return site(new AccessControl(AccessControl.Settings.NONE, () -> null), Optional.empty());
    }

    private HttpListener site(AccessControl control, Optional<Mechanisms> logins) throws IOException {
        Authority.Issued own = Authority.create("cluster").own();
        Certificates certificates = new Certificates();
        Path store = Files.writeString(directory.resolve("ca.pem"), own.key() + own.chain());
        try (ListenerTls tls = new ListenerTls(Map.of("ssl.keystore.location", store.toString()), "none", "DEFAULT")) {
            certificates.add(tls.context());
        }
        NodeServices.Options plain = AllFeatures.options();
        NodeServices services = new NodeServices(
                broker,
                new NodeServices.Options(
                        control,
                        new ClientQuotas(
                                () -> broker.quorum().image().security().quotas(), 1),
                        logins,
                        plain.signIn(),
                        plain.tls(),
                        plain.storage(),
                        plain.directory(),
                        new NodeServices.Monitoring(
                                Map.of("PLAINTEXT", served::connections),
                                certificates,
                                served.latencies(),
                                true,
                                plain.monitoring().site(),
                                Optional.empty(),
                                Map::of,
                                plain.monitoring().safeguards())));
        HttpListener bound = HttpListener.bind("127.0.0.1", 0, HttpEncryption.NONE, () -> "the node starts");
        bound.open(services.pages(Optional::empty, List.of("barnabas.example.org")));
        return bound;
    }

    private HttpResponse<String> get(HttpListener site, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + site.port() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return user.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void itSaysWhetherTheNodeIsReadyAndServesTheConsole() throws Exception {
        try (HttpListener site = open()) {
            assertThat(get(site, "/health/live").body()).isEqualTo("live\n");
            assertThat(get(site, "/health/ready").statusCode()).isEqualTo(200);
            HttpResponse<String> console = get(site, "/");
            assertThat(console.body()).contains("app.js");
            assertThat(console.headers().firstValue("Content-Security-Policy"))
                    .hasValueSatisfying(policy -> assertThat(policy).startsWith("default-src 'self'"));
            assertThat(get(site, "/../node.properties").statusCode()).isEqualTo(404);
            assertThat(get(site, "/nothing").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void noPageHidesAScriptOfTheConsole() throws Exception {
        try (HttpListener site = open()) {
            List<String> scripts = Pattern.compile("\"([\\w/-]+\\.js)\"")
                    .matcher(get(site, "/").body())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertThat(scripts).contains("app.js", "verdict.js");
            for (String script : scripts) {
                assertThat(get(site, "/" + script).statusCode()).as(script).isEqualTo(200);
            }
        }
    }

    @Test
    void itDescribesItsPagesToPrograms() throws Exception {
        try (HttpListener site = open()) {
            JsonNode description =
                    new ObjectMapper().readTree(get(site, "/openapi.json").body());
            assertThat(description.get("paths").properties())
                    .extracting(Map.Entry::getKey)
                    .allMatch(path -> path.startsWith("/"))
                    .contains(
                            RecordsPage.PATH,
                            QueuePage.PATH,
                            StoragePage.PATH,
                            BalancePage.PATH,
                            LinksPage.PATH,
                            NodePage.PATH,
                            AclCheckPage.PATH,
                            DeadLettersPage.PATH,
                            KafkaPage.PATH + "{api}",
                            ClientsPage.PATH,
                            ListenersPage.PATH,
                            ChartHistory.PATH,
                            TopicsPage.PATH,
                            "/api/v1/tables",
                            CatalogRoute.PATH + "/v1/config",
                            "/metrics",
                            "/health/live");
        }
    }

    @Test
    void recordsAreFoundNewestFirstOrByWhatTheyHold() throws Exception {
        try (HttpListener site = open()) {
            assertThat(get(site, "/api/v1/records?topic=orders&limit=2").body().lines())
                    .hasSize(3)
                    .first()
                    .asString()
                    .contains("\"offset\":99");
            assertThat(get(site, "/api/v1/records?topic=orders&limit=2&follow=1")
                            .body()
                            .lines())
                    .as("the newest, and no others")
                    .first(InstanceOfAssertFactories.STRING)
                    .contains("key-199");
            assertThat(get(site, "/api/v1/records?topic=orders&from=oldest&contains=key-123")
                            .body()
                            .lines())
                    .containsExactly(
                            get(site, "/api/v1/records?topic=orders&partition=1&from=61&limit=1")
                                    .body()
                                    .lines()
                                    .findFirst()
                                    .orElseThrow(),
                            "{\"scanned\":200}");
            assertThat(get(site, "/api/v1/records?topic=orders&contains=key-3")
                            .body()
                            .lines())
                    .hasSize(12);
            assertThat(get(site, "/api/v1/records?topic=missing").statusCode()).isEqualTo(404);
            assertThat(get(site, "/api/v1/records?topic=orders&from=tomorrow").body())
                    .contains("not valid; expected newest");
        }
    }

    @Test
    void aPartitionThatIsNotThereIsNamed() throws Exception {
        try (HttpListener site = open()) {
            HttpResponse<String> answer = get(site, "/api/v1/records?topic=orders&partition=77");
            assertThat(answer.statusCode()).isEqualTo(404);
            assertThat(answer.body()).contains("topic 'orders' has partitions 0 to 1");
        }
    }

    private void send(String topic, String value, Header... headers) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + served.port()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, null, null, null, value, List.of(headers)))
                    .get();
        }
    }

    @Test
    void headersOfTheSameNameAreAllShown() throws Exception {
        broker.createTopic("traced", 1);
        send(
                "traced",
                "v",
                new RecordHeader("hop", new byte[] {'a'}),
                new RecordHeader("id", new byte[] {'7'}),
                new RecordHeader("hop", null));
        try (HttpListener site = open()) {
            assertThat(get(site, "/api/v1/records?topic=traced").body())
                    .contains("\"headers\":{\"hop\":[\"a\",null],\"id\":\"7\"}");
        }
    }

    /** Where it is looked for a field, values are read to their end, and letters may be written as {@code \\u}. */
    @Test
    void aFieldIsFoundWhereverItStands() throws Exception {
        broker.createTopic("people", 1);
        String filler = "x".repeat(50_000);
        send("people", "{\"filler\":\"" + filler + "\",\"city\":\"Rome\"}");
        send("people", "{\"city\":\"Z\\u00fcrich\"}");
        try (HttpListener site = open()) {
            assertThat(get(site, "/api/v1/records?topic=people&where=city=Rome").body())
                    .contains("\"offset\":0", "\"cut\":true");
            assertThat(get(site, "/api/v1/records?topic=people&where=city=Rome&whole=1")
                            .body())
                    .contains(filler)
                    .doesNotContain("\"cut\"");
            assertThat(get(site, "/api/v1/records?topic=people&where=city=Z%C3%BCrich")
                            .body())
                    .contains("\"offset\":1");
        }
    }

    /** Each page that is drawn again would else set back what somebody types. */
    @Test
    void allFieldsOfTheConsoleKeepWhatIsTyped() throws IOException {
        Path pages = Checkout.file("net/features/src/main/resources/io/barnabas/net/feature/console/assets");
        try (Stream<Path> files = Files.list(pages)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".js")).toList()) {
                assertThat(Files.readString(file))
                        .as("%s has fields of its own; use Field of parts.js", file.getFileName())
                        .doesNotContain("<input", "<select", "<textarea");
            }
        }
    }

    @Test
    void metricsHaveTheNamesThatDashboardsAlertsAndTheManualKnow() throws Exception {
        commit("billing");
        try (HttpListener site = open()) {
            String protobufFirst =
                    "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily,application/openmetrics-text;q=0.5";
            assertThat(get(site, "/metrics", "Accept", protobufFirst).body()).endsWith("# EOF\n");
            String text = get(site, "/metrics").body();
            assertThat(text)
                    .contains(
                            "kafka_consumergroup_lag{consumergroup=\"billing\",partition=\"0\",topic=\"orders\"} 60.0")
                    .contains("kafka_server_brokertopicmetrics_messagesin_total{topic=\"orders\"} 200.0")
                    .contains("kafka_topic_partition_current_offset{partition=\"1\",topic=\"orders\"} 100.0")
                    .contains("barnabas_request_duration_seconds_count{request=\"Produce\"} 200\n")
                    .contains("kafka_network_requestmetrics_requests_total{request=\"OffsetCommit\"} 1.0")
                    .doesNotContain("totaltimems{quantile=\"0.99\",request=\"Produce\"} 0.0\n")
                    .doesNotContain("localtimems{quantile=\"0.99\",request=\"Produce\"} 0.0\n")
                    .contains("jvm_memory_used_bytes");
            Set<String> names = names(text);
            for (String file : List.of("dashboard.json", "alerts.yml")) {
                Set<String> asked = names(Files.readString(Checkout.file("conf/monitoring", file)));
                // A cluster that has a remote storage has these too.
                asked.removeIf(name -> name.matches(OF_REMOTE_STORAGE));
                // A cluster that has links has these too; LinkMetricsTest checks their names.
                asked.removeIf(name -> name.startsWith("barnabas_link_"));
                // A node that has peers has these too; NetworkMetricsTest checks their names.
                asked.removeIf(name -> name.startsWith("barnabas_peer_"));
                // A node that has spaces and clients has these too; SharedClusterTest checks their names.
                asked.removeIf(name -> name.matches("barnabas_(space|user)_.*"));
                // Only a node that converts a table has this.
                asked.remove(Metric.TABLE_LAG.familyName());
                assertThat(names).as(file).containsAll(asked).noneMatch(name -> name.matches(OF_REMOTE_STORAGE));
            }
            // Those that Strimzi's alerts for Kafka and its exporter ask for.
            assertThat(names)
                    .contains(
                            "kafka_server_replicamanager_underreplicatedpartitions",
                            "kafka_server_replicamanager_underminisrpartitioncount",
                            "kafka_controller_kafkacontroller_activecontrollercount",
                            "kafka_controller_kafkacontroller_offlinepartitionscount",
                            "kafka_log_logmanager_offlinelogdirectorycount",
                            "kafka_topic_partition_under_replicated_partition",
                            "kafka_topic_partition_current_offset",
                            "kafka_consumergroup_lag");
            assertThat(names(Files.readString(Checkout.file("docs/reference/metrics.md"))))
                    .containsAll(names);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems do not count a process's bytes")
    void eachSeriesOfPublicDashboardsIsEitherExportedOrListedAsMissing() throws Exception {
        commit("billing");
        String manual = Files.readString(Checkout.file("docs/reference/metrics.md"));
        // The first column of that section's table.
        String missing =
                manual.substring(manual.indexOf("### Series that nodes lack")).replaceAll(" \\| .*", "");
        broker.quorum().addVoter(FakeBroker.ID).get();
        try (HttpListener site = open()) {
            String text = get(site, "/metrics").body();

            assertThat(Files.readAllLines(Checkout.file("net/node/src/test/resources/public-dashboard-series.txt")))
                    .filteredOn(name -> !name.startsWith("#"))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(text.contains("\n" + name + " ") || text.contains("\n" + name + "{"))
                            .as("whether %s is exported", name)
                            .isNotEqualTo(missing.contains("`" + name + "`")));
        }
    }

    private static Set<String> names(String text) {
        Set<String> names = new TreeSet<>();
        Matcher name = NAME.matcher(text);
        while (name.find()) {
            names.add(name.group());
        }
        return names;
    }

    private void commit(String group) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + served.port(), "group.id", group),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(40)));
        }
    }

    @Test
    void aUserSeesWhatHeMay() throws Exception {
        String proof = ScramCredentialUtils.credentialToString(
                new ScramFormatter(ScramMechanism.SCRAM_SHA_512).generateCredential("secret", 4096));
        AccessControl control = new AccessControl(
                new AccessControl.Settings(true, Set.of(), false),
                () -> broker.quorum().image().security().rules());
        Map<String, Map<String, String>> users =
                new ConcurrentHashMap<>(Map.of("anna", Map.of("SCRAM-SHA-512", proof)));
        Mechanisms logins = new Mechanisms(Mechanisms.Settings.PASSWORDS, () -> users, System::currentTimeMillis);
        String anna = "Basic " + Base64.getEncoder().encodeToString("anna:secret".getBytes(StandardCharsets.UTF_8));
        String guess = "Basic " + Base64.getEncoder().encodeToString("anna:guess".getBytes(StandardCharsets.UTF_8));
        try (HttpListener site = site(control, Optional.of(logins))) {
            assertThat(get(site, "/health/live").statusCode()).isEqualTo(200);
            assertThat(get(site, "/metrics").statusCode()).isEqualTo(401);
            assertThat(get(site, "/metrics", "Authorization", guess).statusCode())
                    .isEqualTo(401);
            assertThat(get(site, "/metrics", "Authorization", anna).statusCode())
                    .isEqualTo(403);
            assertThat(get(site, "/api/v1/records?topic=orders", "Authorization", anna)
                            .statusCode())
                    .isEqualTo(403);
            broker.createTopic("salaries", 1);
            send("salaries", "x".repeat(100_000));
            assertThat(get(site, "/api/v1/topics", "Authorization", anna).body())
                    .contains("\"topics\":[]");
            broker.quorum()
                    .apply(new MetadataCommand.ChangeAccessRules(
                            List.of(new AccessRule(
                                    new ResourcePattern(ResourceKind.TOPIC, false, "orders"),
                                    "User:anna",
                                    AccessRule.ANY,
                                    Operation.READ,
                                    true)),
                            List.of()));
            assertThat(get(site, "/api/v1/records?topic=orders", "Authorization", anna)
                            .statusCode())
                    .isEqualTo(200);
            JsonNode usage = new ObjectMapper()
                    .readTree(get(site, "/api/v1/topics", "Authorization", anna).body());
            assertThat(usage.get("topics").findValuesAsText("name")).containsExactly("orders");
            assertThat(usage.get("silent")).hasToString("[2,3]");
            assertThat(usage.at("/topics/0/records").asLong()).isEqualTo(200);
            assertThat(usage.at("/history/recordsIn")
                            .valueStream()
                            .mapToDouble(rate -> 10 * rate.asDouble())
                            .sum())
                    .as("without the record of the other topic")
                    .isBetween(199.5, 200.5);
            for (String hidden : List.of("topic=salaries", "topic=salaries&share=1", "topic=missing")) {
                assertThat(get(site, "/api/v1/topics?" + hidden, "Authorization", anna)
                                .statusCode())
                        .as(hidden)
                        .isEqualTo(403);
            }
            HttpRequest write = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + site.port() + RecordsPage.PATH))
                    .header("Authorization", anna)
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"topic\":\"orders\",\"value\":\"1\",\"encodeValue\":{\"subject\":\"orders-value\"}}"))
                    .build();
            assertThat(user.send(write, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("may not write to topic 'orders'");
            users.remove("anna");
            assertThat(get(site, "/api/v1/records?topic=orders", "Authorization", anna)
                            .statusCode())
                    .as("as soon as the user is gone")
                    .isEqualTo(401);
        }
    }

    @Test
    @Tag("cluster")
    void clientsSayWhyTheyAreSlow() throws Exception {
        broker.quorum()
                .propose(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST))
                .get();
        Map<String, String> subscription = Map.of(
                "metrics",
                "org.apache.kafka.consumer",
                "interval.ms",
                "500",
                "match",
                "client_software_name=apache-kafka-java");
        broker.quorum()
                .propose(new MetadataCommand.AlterConfigs(
                        new ConfigResource.ClientMetrics("slow"), subscription, List.of()))
                .get();
        try (HttpListener site = HttpListener.bind("127.0.0.1", 0, HttpEncryption.NONE, () -> "the node starts");
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers", "127.0.0.1:" + served.port(),
                                "client.id", "sleeper",
                                "group.id", "sleepers",
                                "auto.offset.reset", "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            site.open(features.pages(Optional::empty, List.of()));
            consumer.subscribe(List.of("orders"));
            long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            String told = "";
            while (!told.contains("between polls") && System.nanoTime() < endNs) {
                consumer.poll(Duration.ofMillis(100));
                TimeUnit.MILLISECONDS.sleep(1_500);
                told = get(site, "/api/v1/clients").body();
            }
            assertThat(told).contains("\"clientId\":\"sleeper\"").containsPattern("takes [1-9][.0-9]* s between polls");
        }
    }

    /** A page of another site can give this machine a name of its own, and then ask as if from here. */
    @Test
    void aNameThatIsNotThisMachinesIsRefused() throws Exception {
        try (HttpListener site = open()) {
            assertThat(getAs("evil.example", site, "/api/v1/history")).startsWith("HTTP/1.1 403");
            assertThat(getAs("prometheus.example", site, "/metrics")).startsWith("HTTP/1.1 200");
            assertThat(getAs("lb.example", site, "/health/ready")).startsWith("HTTP/1.1 200");
        }
    }

    private static String getAs(String host, HttpListener site, String path) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", site.port())) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aPageOfAnotherSiteCannotAsk() throws Exception {
        try (HttpListener site = open();
                Socket other = new Socket("127.0.0.1", site.port());
                Socket sandboxed = new Socket("127.0.0.1", site.port());
                Socket own = new Socket("127.0.0.1", site.port())) {
            assertThat(delete(other, site, "https://evil.example")).startsWith("HTTP/1.1 403");
            assertThat(delete(sandboxed, site, "null")).startsWith("HTTP/1.1 403");
            assertThat(broker.quorum().image().topic("orders")).isPresent();
            assertThat(delete(own, site, "http://127.0.0.1:" + site.port())).doesNotStartWith("HTTP/1.1 403");
        }
    }

    private static String delete(Socket socket, HttpListener site, String origin) throws IOException {
        String body = "{\"topics\":[{\"name\":\"orders\",\"topicId\":\"AAAAAAAAAAAAAAAAAAAAAA\"}],\"timeoutMs\":1000}";
        socket.getOutputStream()
                .write(("POST /api/v1/kafka/DELETE_TOPICS HTTP/1.1\r\nHost: 127.0.0.1:" + site.port() + "\r\nOrigin: "
                                + origin + "\r\nContent-Type: text/plain\r\nConnection: close\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Else one question for all of a topic could fill the node's memory. */
    @Test
    void anAnswerHoldsFewMegabytesAndLeavesNoGaps() throws Exception {
        broker.createTopic("large", 1);
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + served.port());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 600; i++) {
                producer.send(new ProducerRecord<>("large", "x".repeat(20_000)));
            }
        }
        try (HttpListener site = open()) {
            List<Long> newest = offsets(get(site, "/api/v1/records?topic=large&limit=100000"));
            assertThat(newest).hasSizeBetween(100, 300).first().isEqualTo(599L);
            assertThat(newest).last().isEqualTo(600L - newest.size());
            assertThat(offsets(get(site, "/api/v1/records?topic=large&from=oldest&limit=100000")))
                    .containsExactlyElementsOf(LongStream.range(0, 600).boxed().toList());
        }
    }

    private static List<Long> offsets(HttpResponse<String> records) {
        return Pattern.compile("\"offset\":(\\d+)")
                .matcher(records.body())
                .results()
                .map(found -> Long.parseLong(found.group(1)))
                .toList();
    }
}
