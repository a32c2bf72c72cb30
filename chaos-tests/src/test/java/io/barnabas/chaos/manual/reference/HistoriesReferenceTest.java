package io.barnabas.chaos.manual.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.StateKind;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoriesReferenceTest {
    @Test
    void thePageShowsTheTable() throws IOException {
        Generated.checkPart(
                "histories.md",
                "state",
                Markdown.table(
                        List.of("State", "After `quorum recover`", "After a failover or a restore"),
                        Stream.of(StateKind.values())
                                .map(kind -> List.of(kind.title(), kind.afterRecovery(), kind.afterCopy()))));
    }

    @Test
    void everyKindOfStateHasOneEntry() throws ReflectiveOperationException {
        List<String> state = registryKeyTypes();
        components(MetadataImage.class).forEach(state::add);
        records(GroupRecord.class).forEach(state::add);
        records(TransactionRecord.class).forEach(state::add);

        assertThat(Stream.of(StateKind.values()).flatMap(kind -> kind.covered().stream()))
                .as("declare in StateKind what happens to new state when its latest changes are lost")
                .containsExactlyInAnyOrderElementsOf(state);
    }

    private static Stream<String> components(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .flatMap(part -> part.getType() == Security.class || part.getType() == HistoryIds.class
                        ? components(part.getType())
                        : Stream.of(part.getName()));
    }

    private static Stream<String> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(HistoriesReferenceTest::records)
                        .distinct()
                : Stream.of(type.getSimpleName());
    }

    private static List<String> registryKeyTypes() throws ReflectiveOperationException {
        List<String> types = new ArrayList<>();
        for (Field constant :
                Class.forName("io.barnabas.net.schema.rules.RecordKeys").getDeclaredFields()) {
            constant.setAccessible(true);
            if (constant.get(null) instanceof String value && value.matches("[A-Z_]+")) {
                types.add(value);
            }
        }
        return types;
    }
}
