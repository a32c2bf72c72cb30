package io.barnabas.cli.apply.rules;

import io.barnabas.net.admin.message.SpaceMessages.Definition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the changes of spaces. Only {@code --prune} removes a space, or takes an owner, a default or a limit from one. */
record SpacePlanner(Configuration wanted, Configuration present, PlanDraft draft) {

    void plan() {
        present.spaces().forEach((prefix, space) -> {
            if (!wanted.spaces().containsKey(prefix)) {
                draft.add(new Change(
                        Stage.DELETED_SPACES,
                        new Resource(Section.SPACES, prefix),
                        "",
                        Optional.of(""),
                        Optional.empty(),
                        List.of("This deletes space " + prefix + " with its limits and its owners' ACLs."),
                        new Action.ReplaceSpace(space, null)));
            }
        });
        wanted.spaces().values().forEach(this::plan);
    }

    private void plan(Definition space) {
        Resource resource = new Resource(Section.SPACES, space.prefix());
        Definition old = present.spaces().get(space.prefix());
        if (old == null) {
            draft.add(new Change(
                    Stage.SPACES,
                    resource,
                    "",
                    Optional.empty(),
                    Optional.of(shown(space)),
                    List.of(),
                    new Action.ReplaceSpace(null, space)));
            return;
        }
        Definition both = new Definition(
                space.prefix(),
                Stream.concat(old.owners().stream(), space.owners().stream()).toList(),
                merged(old.defaults(), space.defaults()),
                merged(old.ranges(), space.ranges()),
                merged(old.totals(), space.totals()));
        if (!both.equals(old)) {
            draft.add(new Change(
                    Stage.SPACES,
                    resource,
                    "",
                    Optional.of(shown(old)),
                    Optional.of(shown(both)),
                    List.of(),
                    new Action.ReplaceSpace(old, both)));
        }
        // The cluster has chosen a default for each range that lacks one.
        Map<String, String> chosen = new HashMap<>(old.defaults());
        chosen.keySet().retainAll(space.ranges().keySet());
        Definition exact = new Definition(
                space.prefix(), space.owners(), merged(chosen, space.defaults()), space.ranges(), space.totals());
        if (!exact.equals(both)) {
            draft.add(new Change(
                    Stage.REDUCED_SPACES,
                    resource,
                    "all but",
                    Optional.of(shown(exact)),
                    Optional.empty(),
                    List.of("This takes from space " + space.prefix()
                            + " the owners, defaults and limits that the file lacks."),
                    new Action.ReplaceSpace(both, exact)));
        }
    }

    private static <V> Map<String, V> merged(Map<String, V> old, Map<String, V> changed) {
        Map<String, V> all = new HashMap<>(old);
        all.putAll(changed);
        return all;
    }

    private static String shown(Definition space) {
        return SpaceEntries.write(space).toString();
    }
}
