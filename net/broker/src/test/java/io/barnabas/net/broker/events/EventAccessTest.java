package io.barnabas.net.broker.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts are those that released nodes have stored, so they never change. */
class EventAccessTest {

    @ParameterizedTest
    @CsvSource({
        "SETTING, Changed settings of topic:orders, retention.ms=1, TOPIC, orders",
        "SETTING, Replaced all settings of group:billing, share.isolation.level=read_committed, GROUP, billing",
        "TOPIC, Trimmed partitions, orders:0 before offset 1, TOPIC, orders",
        "ACCESS, Created delegation tokens for, User:anna, USER, User:anna"
    })
    void aStoredEventIsHiddenOnlyFromThoseWhoAreDeniedItsResource(
            Event.Kind kind, String text, String name, ResourceKind resourceKind, String resource) {
        Event event = Event.of(kind, text, List.of(name), "");

        assertThat(EventAccess.shows(event, new AllBut(resourceKind, resource))).isFalse();
        assertThat(EventAccess.shows(event, new AllBut(resourceKind, "other"))).isTrue();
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
