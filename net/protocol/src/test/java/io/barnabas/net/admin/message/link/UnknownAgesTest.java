package io.barnabas.net.admin.message.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminApis;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Messages refuse null in their maps, except for the age of a subject that has not been synchronized yet. */
class UnknownAgesTest {

    private static final Map<String, Long> AGES = Collections.singletonMap("groups", null);

    @Test
    void reachTheCommandInAStatus() {
        assertArrives(
                AdminApis.LINK_STATUS,
                new LinkStatus.All(List.of(new LinkStatus(
                        "paris",
                        LinkStatus.State.ACTIVE,
                        1,
                        "paris-1:9092",
                        LinkStatus.Condition.BEHIND,
                        null,
                        null,
                        null,
                        AGES,
                        List.of(),
                        List.of()))));
    }

    @Test
    void reachTheCommandInTheReportOfAFailover() {
        assertArrives(
                AdminApis.LINK_FAIL_OVER,
                new FailoverReport(
                        "paris",
                        "paris-1:9092",
                        FailoverReport.Outcome.FAILED_OVER,
                        false,
                        null,
                        null,
                        AGES,
                        List.of(),
                        List.of(),
                        List.of()));
    }

    private static <A> void assertArrives(AdminApi<?, A> api, A result) {
        assertThat(api.answerIn(api.withAnswer(api.emptyResponse(), result))).isEqualTo(result);
    }
}
