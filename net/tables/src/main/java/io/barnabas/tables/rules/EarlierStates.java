package io.barnabas.tables.rules;

import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;

/** Converts the state of a table that release 0.4.0 has written. */
public final class EarlierStates {
    private EarlierStates() {}

    /** @param hasValueSubject whether the topic has {@code table.value.subject}, with which that release guessed at versions */
    public static TableState converted(TableState state, boolean hasValueSubject, long nowMs) {
        if (state.mode() != null) {
            return state;
        }
        Set<Notice> notices = state.noticesSince(0);
        if (hasValueSubject && state.totals().rows() > 0) {
            notices.add(Notice.EARLIER_RELEASE);
        }
        return state.with(next -> {
            next.mode = TopicConfigs.TABLE_APPEND;
            next.columns = converted(state.columns(), false);
            next.remarks = next.remarks.with(notices, nowMs);
        });
    }

    private static Column converted(Column column, boolean isSecondary) {
        List<Column.Source> sources = new ArrayList<>();
        for (String key : column.keys()) {
            Matcher numbered = Column.NUMBERED_KEY.matcher(key);
            if (numbered.matches() && !column.names().contains(key)) {
                sources.add(new Column.Source(numbered.group(1), numbered.group(2), 0, 0));
            }
        }
        Set<String> fields = new HashSet<>();
        List<Column> children = new ArrayList<>();
        for (Column child : column.children()) {
            children.add(converted(
                    child, !child.keys().isEmpty() && !fields.add(child.names().getFirst())));
        }
        return new Column(
                column.id(),
                column.name(),
                column.type(),
                column.names().stream().limit(1).toList(),
                sources,
                isSecondary,
                children);
    }
}
