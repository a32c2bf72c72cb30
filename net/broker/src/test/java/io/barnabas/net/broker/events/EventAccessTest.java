package io.barnabas.net.broker.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.security.access.Access;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventAccessTest {

    @ParameterizedTest
    @CsvSource({
        "SETTING, Changed settings of topic:orders, retention.ms=1, TOPIC, orders",
        "SETTING, Replaced all settings of group:billing, share.isolation.level=read_committed, GROUP, billing",
        "TOPIC, Trimmed partitions, orders:0 before offset 1, TOPIC, orders",
        "ACCESS, Created delegation tokens for, User:anna, USER, User:anna"
    })
    void anEventIsHiddenOnlyFromThoseWhoAreDeniedItsResource(
            Event.Kind kind, String text, String name, ResourceKind resourceKind, String resource) {
        Event event =
                Event.of(kind, text, List.of(name), "").about(List.of(new Event.Resource(resourceKind, resource)));

        assertThat(EventAccess.shows(event, new AllBut(resourceKind, resource))).isFalse();
        assertThat(EventAccess.shows(event, new AllBut(resourceKind, "other"))).isTrue();
    }

    @Test
    void anEventOfUnknownResourcesIsOnlyForThoseWhoMayChangeAcls() throws IOException {
        Event known = Event.of(Event.Kind.TOPIC, "Trimmed partitions", List.of("orders:0 before offset 1"), "");
        Event released = ReportJson.read(ReportJson.write(known).replace(",\"resources\":[]", ""), Event.class);
        Event tooLong = known.about(List.of(new Event.Resource(ResourceKind.TOPIC, "x".repeat(301))));
        Access reader = new AllBut(ResourceKind.CLUSTER, "kafka-cluster");

        assertThat(EventAccess.shows(known, reader)).isTrue();
        for (Event event : List.of(released, tooLong, known.plus(released), known.plus(tooLong))) {
            assertThat(EventAccess.shows(event, reader)).isFalse();
            assertThat(EventAccess.shows(event, new AllBut(ResourceKind.TOPIC, "other")))
                    .isTrue();
        }
    }

    private record AllBut(ResourceKind deniedKind, String deniedName) implements Access {

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return kind != deniedKind || !name.equals(deniedName);
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return true;
        }

        @Override
        public Access quietly() {
            return this;
        }
    }
}
