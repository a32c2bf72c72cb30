package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ShareRequests;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.feature.table.shared.TableStore;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.utils.Utils;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every route, with every way to log in, against every way to revoke. Each pair of the last two has its own user, who opens all
 * routes. Five seconds after the revocations a record is written, and each route shows whether it still gives access.
 */
@Tag("cluster")
@Timeout(300)
class RevocationTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int HOUR_MS = 3_600_000;
    private static final String TOPIC = "payroll";

    private static SecureNode node;
    private static Uuid topicId;

    private final Queue<AutoCloseable> opened = new ConcurrentLinkedQueue<>();

    private enum Revocation {
        NONE,
        ACL_REMOVED,
        DENY_ADDED,
        GROUP_ACL_REMOVED,
        USER_REMOVED,
        USER_ADDED_AGAIN,
        NEW_PASSWORD,
        EXPIRY,
        /** Also the revocation of a delegation token. */
        SIGN_OUT
    }

    /** The ways to log in, each with the revocations that apply to it beside those of ACLs. */
    private enum Way {
        SCRAM(Revocation.USER_REMOVED, Revocation.USER_ADDED_AGAIN, Revocation.NEW_PASSWORD),
        PLAIN(Revocation.USER_REMOVED, Revocation.USER_ADDED_AGAIN, Revocation.NEW_PASSWORD),
        DELEGATION_TOKEN(Revocation.values()),
        OAUTHBEARER(Revocation.EXPIRY),
        CERTIFICATE(Revocation.EXPIRY),
        BASIC(Revocation.USER_REMOVED, Revocation.USER_ADDED_AGAIN, Revocation.NEW_PASSWORD),
        SESSION(Revocation.USER_REMOVED, Revocation.USER_ADDED_AGAIN, Revocation.NEW_PASSWORD, Revocation.SIGN_OUT),
        BEARER(Revocation.EXPIRY),
        SINGLE_SIGN_ON(Revocation.SIGN_OUT);

        final Set<Revocation> revocations = EnumSet.range(Revocation.NONE, Revocation.GROUP_ACL_REMOVED);

        Way(Revocation... own) {
            revocations.addAll(List.of(own));
        }

        boolean isHttp() {
            return compareTo(BASIC) >= 0;
        }
    }

    private enum KafkaRoute {
        PRODUCE,
        FETCH_SESSION,
        WAITING_FETCH,
        WAITING_SHARE_FETCH
    }

    /** A page, a request for it, and a text that only a user with access gets. */
    private enum HttpRoute {
        LIVE_VIEW("RecordsPage", "GET /api/v1/records?topic=payroll&from=oldest&follow=1", "salary"),
        RECORDS("RecordsPage", "GET /api/v1/records?topic=payroll&partition=0", "salary"),
        FIND("FindPage", "GET /api/v1/find?topic=payroll&key=anna&keyFormat=text", "salary"),
        TABLE("CatalogPage", "GET /iceberg/v1/namespaces/topics/tables/payroll", "salary"),
        METRICS("MetricsPage", "GET /metrics", "barnabas_"),
        KAFKA_REQUEST("KafkaPage", "POST /api/v1/kafka/METADATA {'topics':[{'name':'payroll'}]}", "leaderId"),
        REGISTRY("RegistryPage", "GET /subjects/payroll-value/versions/1", "double");

        final String page;
        final String request;
        final String secret;

        HttpRoute(String page, String request, String secret) {
            this.page = page;
            this.request = request;
            this.secret = secret;
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new SecureNode(directory);
        topicId = node.admin
                .createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1)))
                .topicId(TOPIC)
                .get();
        asAdmin("POST /schema-registry/subjects/payroll-value/versions {'schema':'\\'double\\''}");
        write("first salary");
        storeTable(directory.resolve("bucket"), directory.resolve("tables"));
    }

    /** Stands in for the converter, which is not on this module's class path. */
    private static void storeTable(Path bucket, Path tables) throws Exception {
        String setting = "{'name':'%s','configOperation':0,'value':'%s'}";
        asAdmin("POST /api/v1/kafka/INCREMENTAL_ALTER_CONFIGS {'resources':[{'resourceType':4,'resourceName':'',"
                + "'configs':[" + setting.formatted("storage.url", bucket) + ","
                + setting.formatted("table.url", tables) + "]}]}");
        String storageId;
        try (Stream<Path> entries = Files.list(bucket)) {
            storageId = entries.filter(entry -> Files.exists(entry.resolve("cluster.json")))
                    .map(entry -> entry.getFileName().toString())
                    .findAny()
                    .orElseThrow();
        }
        TableStore store = TableStore.open(StorageUrl.parse(tables.toUri().toString()), storageId);
        TableStore.StoredBuild build = store.commit(store.unused(TOPIC, 1), "00001-" + new UUID(0, 0));
        Files.writeString(tables.resolve(build.metadataKey()), "{\"column\": \"salary\"}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void disconnect() {
        opened.forEach(client -> Utils.closeQuietly(client, "a client"));
    }

    private static String asAdmin(String request) throws Exception {
        HttpResponse<String> response = node.send(SecureNode.basic("admin"), request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static void write(String value) throws Exception {
        asAdmin("POST /api/v1/records {'topic':'payroll','partition':0,'key':'anna','value':'" + value + "'}");
    }

    @Test
    void accessEndsWithinFiveSecondsOfItsRevocationAndOtherwiseStays() throws Exception {
        List<User> users = Stream.of(Way.values())
                .flatMap(way -> way.revocations.stream().map(how -> new User(way, how)))
                .sorted(Comparator.comparing(user -> user.how))
                .toList();
        forAll(users, User::open);
        forAll(users, User::revoke);
        Instant last = users.stream()
                .map(user -> user.revoked)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        await().forever().until(() -> Instant.now().isAfter(last.plus(LIMIT)));
        assertThat(users)
                .filteredOn(user -> user.way.isHttp())
                .allSatisfy(user -> assertThat(user.liveView.isDone())
                        .as("the idle stream of %s has ended", user.name)
                        .isEqualTo(!user.keeps(HttpRoute.LIVE_VIEW)));
        write("second salary");

        Queue<String> wrong = new ConcurrentLinkedQueue<>();
        forAll(users, user -> {
            for (var route : user.routes.entrySet()) {
                if (givesAccess(route.getValue()) != user.keeps(route.getKey())) {
                    wrong.add(user.name + " on " + route.getKey());
                }
            }
        });
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyPageThatStreamsIsInTheTable() throws IOException {
        List<String> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            for (Path file : files.filter(path -> path.toString().matches(".*/src/main/.*\\.java"))
                    .toList()) {
                if (Pattern.compile("new Reply\\.(Stream|Document)\\(")
                        .matcher(Files.readString(file))
                        .find()) {
                    pages.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        assertThat(pages)
                .isNotEmpty()
                .isSubsetOf(
                        Stream.of(HttpRoute.values()).map(route -> route.page).toList());
    }

    @Test
    void eventsHideWhatKafkaRequestsRefuse() throws Exception {
        User user = new User(Way.BASIC, Revocation.EXPIRY);
        user.create();
        node.admin
                .createTopics(List.of(new NewTopic("closed", 1, (short) 1)))
                .all()
                .get();
        String change =
                "{'resourceType':%s,'resourceName':'%s','configs':[{'name':'%s','configOperation':0,'value':'%s'}]}";
        asAdmin("POST /api/v1/kafka/INCREMENTAL_ALTER_CONFIGS {'resources':["
                + String.join(
                        ",",
                        change.formatted(2, TOPIC, "retention.ms", "77777777"),
                        change.formatted(2, "closed", "retention.ms", "88888888"),
                        change.formatted(32, "closed", "share.auto.offset.reset", "earliest"))
                + "]}");
        node.admin
                .deleteRecords(Map.of(new TopicPartition("closed", 0), RecordsToDelete.beforeOffset(-1)))
                .all()
                .get();
        node.admin.createDelegationToken().delegationToken().get();
        String[] hidden = {"=88888888", "=earliest", "before offset", "delegation tokens for"};

        await().untilAsserted(() -> assertThat(asAdmin("GET /api/v1/events")).contains(hidden));
        assertThat(node.send(SecureNode.basic(user.name), "GET /api/v1/events").body())
                .contains("=77777777", "are hidden")
                .doesNotContain(hidden);
    }

    private static void forAll(List<User> users, ThrowingConsumer<User> step) {
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            users.stream()
                    .map(user -> CompletableFuture.runAsync(() -> step.accept(user), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static boolean givesAccess(Callable<Boolean> route) throws Exception {
        try {
            return route.call();
        } catch (EOFException | SocketException | SSLException closed) {
            return false;
        }
    }

    private final class User {

        final Way way;
        final Revocation how;
        final String name;
        final Map<Enum<?>, Callable<Boolean>> routes = new HashMap<>();
        Future<Boolean> liveView;
        Instant revoked;
        private String header;
        private DelegationToken token;

        User(Way way, Revocation how) {
            this.way = way;
            this.how = how;
            this.name = way + "-" + how;
        }

        boolean keeps(Enum<?> route) {
            return switch (how) {
                case NONE -> true;
                case NEW_PASSWORD -> !way.isHttp();
                case GROUP_ACL_REMOVED -> route != KafkaRoute.WAITING_SHARE_FETCH;
                default -> false;
            };
        }

        private List<AclBinding> acls(AclPermissionType permission, ResourceType... types) {
            Map<ResourceType, String> names =
                    Map.of(ResourceType.TOPIC, TOPIC, ResourceType.GROUP, name, ResourceType.CLUSTER, "kafka-cluster");
            return Stream.of(types)
                    .map(type -> new AclBinding(
                            new ResourcePattern(type, names.get(type), PatternType.LITERAL),
                            new AccessControlEntry("User:" + name, "*", AclOperation.ALL, permission)))
                    .toList();
        }

        void create() throws Exception {
            node.admin
                    .createAcls(
                            acls(AclPermissionType.ALLOW, ResourceType.TOPIC, ResourceType.GROUP, ResourceType.CLUSTER))
                    .all()
                    .get();
            if (way.revocations.contains(Revocation.NEW_PASSWORD)) {
                setPassword(SecureNode.PASSWORD);
            }
        }

        private void setPassword(String password) throws Exception {
            node.admin
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), password)))
                    .all()
                    .get();
        }

        /** Opens all routes. On a slow machine, credentials that expire before that are replaced by longer ones. */
        void open() throws Exception {
            create();
            for (Duration life = Duration.ofMillis(how == Revocation.EXPIRY ? 3_000 : HOUR_MS);
                    ;
                    life = life.multipliedBy(2)) {
                Instant earliestEnd = Instant.now().plus(life).minusSeconds(1);
                try {
                    if (way.isHttp()) {
                        openHttp(life);
                    } else {
                        openKafka(life);
                    }
                    revoked = Instant.now().plus(life);
                    return;
                } catch (IOException | AssertionError e) {
                    if (Instant.now().isBefore(earliestEnd)) {
                        throw e;
                    }
                }
            }
        }

        private void openHttp(Duration life) throws Exception {
            header = switch (way) {
                case BASIC -> SecureNode.basic(name);
                case SESSION -> node.session(name);
                case BEARER -> "Authorization: Bearer " + node.token(name, life, "");
                default -> node.singleSignOn(name);
            };
            for (HttpRoute route : EnumSet.complementOf(EnumSet.of(HttpRoute.LIVE_VIEW))) {
                int port = route == HttpRoute.REGISTRY ? node.registryPort : node.httpPort;
                Callable<String> answer =
                        () -> node.send(port, header, route.request, HttpResponse.BodyHandlers.ofString())
                                .body();
                assertThat(answer.call()).as("%s on %s", name, route).contains(route.secret);
                routes.put(route, () -> answer.call().contains(route.secret));
            }
            var stream =
                    node.send(node.httpPort, header, HttpRoute.LIVE_VIEW.request, HttpResponse.BodyHandlers.ofLines());
            assertThat(stream.statusCode()).isEqualTo(200);
            liveView = CompletableFuture.supplyAsync(
                            () -> stream.body().anyMatch(line -> line.contains("second salary")),
                            Thread::startVirtualThread)
                    .exceptionally(_ -> false);
            routes.put(HttpRoute.LIVE_VIEW, liveView::get);
        }

        private void openKafka(Duration life) throws Exception {
            if (way == Way.DELEGATION_TOKEN) {
                token = node.admin
                        .createDelegationToken(new CreateDelegationTokenOptions()
                                .owner(new KafkaPrincipal("User", name))
                                .renewers(List.of(new KafkaPrincipal("User", "admin")))
                                .maxLifetimeMs(life.toMillis()))
                        .delegationToken()
                        .get();
            }
            for (KafkaRoute route : KafkaRoute.values()) {
                KafkaSocket socket = switch (way) {
                    case SCRAM -> node.scram(name, SecureNode.PASSWORD, false);
                    case PLAIN -> node.sasl("PLAIN", "\0" + name + "\0" + SecureNode.PASSWORD);
                    case DELEGATION_TOKEN -> node.scram(token.tokenInfo().tokenId(), token.hmacAsBase64String(), true);
                    case OAUTHBEARER ->
                        node.sasl("OAUTHBEARER", "n,,\1auth=Bearer " + node.token(name, life, "") + "\1\1");
                    default -> node.certified(name, life);
                };
                opened.add(socket);
                FetchResponseData first =
                        socket.call(ApiKeys.FETCH, 13, fetch(0).setSessionEpoch(0), FetchResponseData.class);
                assertThat(hasRecords(first)).as("%s: %s", name, first).isTrue();
                routes.put(
                        route,
                        switch (route) {
                            case PRODUCE -> () -> produces(socket);
                            case FETCH_SESSION ->
                                () -> hasRecords(socket.call(
                                        ApiKeys.FETCH,
                                        13,
                                        fetch(1).setSessionId(first.sessionId()).setSessionEpoch(1),
                                        FetchResponseData.class));
                            case WAITING_FETCH -> {
                                int id = socket.send(ApiKeys.FETCH, 13, fetch(1).setMaxWaitMs(HOUR_MS));
                                yield () -> hasRecords(socket.receive(ApiKeys.FETCH, 13, id, FetchResponseData.class));
                            }
                            case WAITING_SHARE_FETCH -> shareFetch(socket, name);
                        });
            }
        }

        void revoke() throws Exception {
            switch (how) {
                case NONE, EXPIRY -> {}
                case ACL_REMOVED -> removeAcls(ResourceType.TOPIC, ResourceType.CLUSTER);
                case GROUP_ACL_REMOVED -> removeAcls(ResourceType.GROUP);
                case DENY_ADDED ->
                    node.admin
                            .createAcls(acls(AclPermissionType.DENY, ResourceType.TOPIC, ResourceType.CLUSTER))
                            .all()
                            .get();
                case USER_REMOVED -> remove();
                case USER_ADDED_AGAIN -> {
                    remove();
                    setPassword("another");
                }
                case NEW_PASSWORD -> setPassword("another");
                case SIGN_OUT -> {
                    if (way.isHttp()) {
                        node.send(header, "DELETE /session");
                    } else {
                        node.admin
                                .expireDelegationToken(token.hmac())
                                .expiryTimestamp()
                                .get();
                    }
                }
            }
            if (how != Revocation.EXPIRY) {
                revoked = Instant.now();
            }
        }

        private void removeAcls(ResourceType... types) throws Exception {
            node.admin
                    .deleteAcls(acls(AclPermissionType.ALLOW, types).stream()
                            .map(AclBinding::toFilter)
                            .toList())
                    .all()
                    .get();
        }

        private void remove() throws Exception {
            node.admin
                    .alterUserScramCredentials(
                            List.of(new UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_256)))
                    .all()
                    .get();
        }
    }

    private static FetchRequestData fetch(long offset) {
        return new FetchRequestData()
                .setMinBytes(1)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(topicId)
                        .setPartitions(List.of(Requests.wanted(0, offset)))));
    }

    private static boolean hasRecords(FetchResponseData response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.records().sizeInBytes() > 0);
    }

    private static boolean produces(KafkaSocket socket) throws IOException {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(HOUR_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(TOPIC)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(1)
                                .setRecords(Requests.batch(1)))));
        ProduceResponseData response = socket.call(ApiKeys.PRODUCE, 12, request, ProduceResponseData.class);
        return response.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst()
                        .errorCode()
                == 0;
    }

    private static Callable<Boolean> shareFetch(KafkaSocket socket, String group) throws IOException {
        socket.call(
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                1,
                ShareRequests.join("member", TOPIC).setGroupId(group),
                ApiMessage.class);
        ShareFetchRequestData.FetchTopic wanted = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId("member")
                .setMaxRecords(10)
                .setMaxWaitMs(HOUR_MS);
        request.topics().add(wanted);
        int id = socket.send(ApiKeys.SHARE_FETCH, 1, request);
        return () -> socket.receive(ApiKeys.SHARE_FETCH, 1, id, ShareFetchResponseData.class).responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> !partition.acquiredRecords().isEmpty());
    }
}
