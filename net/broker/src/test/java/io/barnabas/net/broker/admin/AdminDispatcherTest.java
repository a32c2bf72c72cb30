package io.barnabas.net.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.Gate;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.seeds.PlantsInternalError;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The rules that the dispatcher applies to every admin request. */
@PlantsInternalError("secret")
class AdminDispatcherTest {

    private static final LinkView.All NO_LINKS = new LinkView.All("fake-cluster", List.of());

    private final List<String> carriedOut = new CopyOnWriteArrayList<>();
    private final Caller caller = new Caller();
    private FakeBroker broker;
    private AdminDispatcher admin;
    private RuntimeException failure;

    @BeforeEach
    void create(@TempDir Path directory) {
        broker = new FakeBroker(directory);
        admin = new AdminDispatcher(broker);
        admin.serve(AdminApis.LINK_BEGIN_RESTORE, (_, request) -> {
            if (failure != null) {
                throw failure;
            }
            carriedOut.add(request.name());
            return CompletableFuture.completedFuture(NO_LINKS);
        });
        AdminApis.all().stream()
                .filter(api -> !api.equals(AdminApis.LINK_BEGIN_RESTORE))
                .forEach(api -> admin.serve(
                        api,
                        (_, _) -> CompletableFuture.failedFuture(new IllegalStateException("the secret of " + api))));
    }

    @AfterEach
    void close() {
        caller.close();
        broker.close();
    }

    @Test
    void aRequestReachesTheHandlerOfItsAction() throws Exception {
        assertThat(AdminApis.LINK_BEGIN_RESTORE.answerIn(send(order()))).isEqualTo(NO_LINKS);
        assertThat(carriedOut).containsExactly("paris");
    }

    @Test
    void anOrderInTheCarrierOfQueriesIsRefused() throws Exception {
        ApiMessage smuggled = new ListPartitionReassignmentsRequestData();
        smuggled.unknownTaggedFields().addAll(order().unknownTaggedFields());

        ApiMessage response = send(smuggled);

        assertThatThrownBy(() -> AdminApis.LINK_LIST.answerIn(response))
                .hasMessageContaining("does not know this request");
        assertThat(carriedOut).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{",
                "{}",
                "{\"action\":\"create\",\"name\":\"a\",\"body\":{\"topics\":\"secret\"}}"
            })
    void anUnreadableRequestIsRefusedWithoutBeingQuoted(String json) throws Exception {
        ApiMessage request = order();
        AdminApis.LINK_CREATE.carrier().tag().put(request, json);

        ApiMessage response = send(request);

        assertThatThrownBy(() -> AdminApis.LINK_CREATE.answerIn(response))
                .hasMessageContaining("same release")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aRefusalKeepsWhetherItIsRetriableAndAFaultStaysInTheLog() throws Exception {
        failure = AdminException.unavailable("later");
        assertThat(refusal()).returns(true, AdminException::isRetriable).hasMessage("later");

        failure = new IllegalStateException("secret");
        assertThat(refusal())
                .returns(false, AdminException::isRetriable)
                .hasMessage("the request has failed on node 1; see its log");
    }

    /** A response without the verdict would look like that of an earlier release, and the command would judge by less. */
    @Test
    void aFailureWithoutAPlaceInItsFormatFailsTheKafkaRequest() {
        assertThatThrownBy(() -> send(AdminApis.HEALTH.request(Nothing.INSTANCE)))
                .hasRootCauseInstanceOf(AdminException.class);
    }

    @Test
    void everyOrderIsInTheAuditLogWithItsOutcomeAndNoQueryIs() throws Exception {
        Logger audit = (Logger) LoggerFactory.getLogger("io.barnabas.audit.changes");
        Level level = audit.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        audit.setLevel(Level.INFO);
        audit.addAppender(log);
        try {
            send(order());
            send(AdminApis.LINK_LIST.request(LinkRequest.of("")));
            send(AdminApis.LINK_PAUSE.request(LinkRequest.of("paris")));
            for (String json : List.of("{\"action\":\"delete\",\"name\":\"a\",\"body\":7}", "{")) {
                ApiMessage request = order();
                AdminApis.LINK_DELETE.carrier().tag().put(request, json);
                send(request);
            }
        } finally {
            audit.detachAppender(log);
            audit.setLevel(level);
        }

        assertThat(log.list)
                .extracting(line -> line.getFormattedMessage().replaceFirst(".*?: (link|an )", "$1"))
                .containsExactly(
                        "link begin_restore paris",
                        "link pause paris, rejected",
                        "link delete, rejected",
                        "an unknown request about links, rejected");
    }

    @Test
    void aNodeDoesNotStartWithARowThatHasNoHandler() {
        assertThatThrownBy(() -> new AdminDispatcher(broker).addTo(carrier(ApiKeys.DESCRIBE_CLUSTER)))
                .hasMessageContaining("'health' has no handler");
    }

    private static ApiMessage order() {
        return AdminApis.LINK_BEGIN_RESTORE.request(LinkRequest.of("paris"));
    }

    private AdminException refusal() throws Exception {
        ApiMessage response = send(order());
        return catchThrowableOfType(AdminException.class, () -> AdminApis.LINK_BEGIN_RESTORE.answerIn(response));
    }

    private ApiMessage send(ApiMessage request) throws Exception {
        return caller.call(admin.addTo(carrier(ApiKeys.forId(request.apiKey()))).handler(), 0, request);
    }

    private static Api<ApiMessage, ApiMessage> carrier(ApiKeys key) {
        return new Api<>(
                key,
                (short) 0,
                (short) 0,
                Gate.open(),
                (_, _) -> CompletableFuture.completedFuture(key.messageType.newResponse()),
                _ -> false);
    }
}
