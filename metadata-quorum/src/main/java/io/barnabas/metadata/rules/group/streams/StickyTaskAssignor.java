package io.barnabas.metadata.rules.group.streams;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The assignor of a Streams group's tasks. Members get equally many active tasks, and equally many of those with state,
 * give or take one. Within that, a task stays where it is, or else goes to a process that has its state. No process has two
 * copies of a task.
 */
public final class StickyTaskAssignor {

    public static final String NAME = "sticky";

    /**
     * A member that gets tasks.
     *
     * @param tags the values of the client tags in which the copies of a task should differ
     * @param current the member's target assignment so far
     * @param offsets the changelog offsets of the state that it has reported
     */
    public record Candidate(
            String process, Map<String, String> tags, Map<TaskRole, Set<Integer>> current, Map<Task, Long> offsets) {}

    /** An instance of the application, with the number of tasks given to its members so far. */
    private static final class Instance {
        final List<Member> members = new ArrayList<>();
        int load;
    }

    /** A member with the tasks given to it so far. */
    private static final class Member {
        final Candidate candidate;
        final Instance instance;
        final Map<TaskRole, Set<Integer>> tasks = new TreeMap<>();
        int load;

        Member(Candidate candidate, Instance instance) {
            this.candidate = candidate;
            this.instance = instance;
        }

        boolean had(Task task, boolean active) {
            return candidate
                    .current()
                    .getOrDefault(new TaskRole(task.subtopology(), active), Set.of())
                    .contains(task.partition());
        }

        /** A measure of how recent the member's copy of the task's state is. */
        long recency(Task task) {
            return had(task, true) || had(task, false)
                    ? Long.MAX_VALUE
                    : candidate.offsets().getOrDefault(task, -1L);
        }
    }

    private static final Comparator<Member> BY_LOAD = Comparator.<Member>comparingInt(member -> member.load)
            .thenComparingDouble(member -> (double) member.instance.load / member.instance.members.size());

    private final Map<String, Member> members = new TreeMap<>();
    private final Map<String, Instance> instances = new HashMap<>();
    /** The members that have state of each task from before. */
    private final Map<Task, Set<Member>> warm = new HashMap<>();
    /** The members that each task has been given to, in either role. */
    private final Map<Task, List<Member>> copies = new HashMap<>();
    /** The number of active tasks that every member gets. */
    private int quota;
    /** The number of members that may still get one active task above the quota. */
    private long extras;

    private StickyTaskAssignor(Map<String, Candidate> candidates) {
        new TreeMap<>(candidates).forEach((id, candidate) -> {
            Member member =
                    new Member(candidate, instances.computeIfAbsent(candidate.process(), any -> new Instance()));
            member.instance.members.add(member);
            members.put(id, member);
            List<Task> known = new ArrayList<>(candidate.offsets().keySet());
            candidate
                    .current()
                    .forEach((role, partitions) ->
                            partitions.forEach(partition -> known.add(new Task(role.subtopology(), partition))));
            known.forEach(task ->
                    warm.computeIfAbsent(task, any -> new LinkedHashSet<>()).add(member));
        });
    }

    /**
     * Returns the tasks of each member, by member id. The order of the maps does not matter.
     *
     * @param counts the number of tasks by subtopology
     * @param hasState whether a subtopology has state
     * @param standbys the number of standby copies of each task with state, as far as there are processes for them
     */
    public static Map<String, Map<TaskRole, Set<Integer>>> assign(
            Map<String, Candidate> candidates, Map<String, Integer> counts, Predicate<String> hasState, int standbys) {
        if (candidates.isEmpty()) {
            return Map.of();
        }
        List<Task> stateful = new ArrayList<>();
        List<Task> stateless = new ArrayList<>();
        new TreeMap<>(counts).forEach((id, count) -> {
            List<Task> tasks = hasState.test(id) ? stateful : stateless;
            IntStream.range(0, count).forEach(partition -> tasks.add(new Task(id, partition)));
        });
        StickyTaskAssignor assignor = new StickyTaskAssignor(candidates);
        assignor.placeActive(stateful);
        assignor.placeActive(stateless);
        assignor.placeStandbys(stateful, Math.min(standbys, assignor.instances.size() - 1));
        Map<String, Map<TaskRole, Set<Integer>>> result = new TreeMap<>();
        assignor.members.forEach((id, member) -> result.put(id, member.tasks));
        return result;
    }

    private void placeActive(List<Task> tasks) {
        int total = copies.size() + tasks.size();
        quota = total / members.size();
        extras = total % members.size()
                - members.values().stream()
                        .filter(member -> member.load > quota)
                        .count();
        // By partition, so that a member with too many tasks gives up some of each subtopology.
        List<Task> byPartition =
                tasks.stream().sorted(Comparator.comparingInt(Task::partition)).toList();
        offerActive(byPartition, task -> warm(task).filter(member -> member.had(task, true)));
        offerActive(byPartition, this::warm);
        offerActive(byPartition, task -> warm(task).flatMap(member -> member.instance.members.stream()));
        offerActive(tasks, task -> members.values().stream());
    }

    /** Gives each task that is still free to the best of some members, if one has room. */
    private void offerActive(List<Task> tasks, Function<Task, Stream<Member>> takers) {
        for (Task task : tasks) {
            if (!copies.containsKey(task)) {
                takers.apply(task)
                        .filter(member -> member.load < quota || (member.load == quota && extras > 0))
                        .min(byRecency(task).thenComparing(BY_LOAD))
                        .ifPresent(member -> {
                            if (member.load == quota) {
                                extras--;
                            }
                            give(task, member, true);
                        });
            }
        }
    }

    private void placeStandbys(List<Task> tasks, int replicas) {
        int most = Math.ceilDiv(copies.size() + tasks.size() * replicas, members.size());
        for (Task task : tasks) {
            for (Member member : warm(task).sorted(byRecency(task)).toList()) {
                if (copies(task).size() <= replicas
                        && member.load < most
                        && isFreeFor(task, member)
                        && spreadsBest(task, member)) {
                    give(task, member, false);
                }
            }
        }
        for (Task task : tasks) {
            Comparator<Member> best = Comparator.<Member>comparingInt(member -> sharedTags(task, member))
                    .thenComparingInt(member -> member.load)
                    .thenComparing(byRecency(task))
                    .thenComparing(BY_LOAD);
            while (copies(task).size() <= replicas) {
                give(
                        task,
                        members.values().stream()
                                .filter(member -> isFreeFor(task, member))
                                .min(best)
                                .orElseThrow(),
                        false);
            }
        }
    }

    private boolean isFreeFor(Task task, Member member) {
        return copies(task).stream().noneMatch(holder -> holder.instance == member.instance);
    }

    private boolean spreadsBest(Task task, Member member) {
        int shared = sharedTags(task, member);
        return shared == 0
                || members.values().stream()
                        .noneMatch(other -> isFreeFor(task, other) && sharedTags(task, other) < shared);
    }

    /** Counts the tag values that a member has in common with the holders of a task. */
    private int sharedTags(Task task, Member member) {
        int shared = 0;
        for (Map.Entry<String, String> tag : member.candidate.tags().entrySet()) {
            for (Member holder : copies(task)) {
                if (tag.getValue().equals(holder.candidate.tags().get(tag.getKey()))) {
                    shared++;
                }
            }
        }
        return shared;
    }

    private Comparator<Member> byRecency(Task task) {
        Set<Member> known = warm.getOrDefault(task, Set.of());
        return Comparator.<Member>comparingLong(member -> known.contains(member) ? member.recency(task) : -1)
                .reversed();
    }

    private Stream<Member> warm(Task task) {
        return warm.getOrDefault(task, Set.of()).stream();
    }

    private List<Member> copies(Task task) {
        return copies.getOrDefault(task, List.of());
    }

    private void give(Task task, Member member, boolean active) {
        member.tasks
                .computeIfAbsent(new TaskRole(task.subtopology(), active), any -> new TreeSet<>())
                .add(task.partition());
        member.load++;
        member.instance.load++;
        copies.computeIfAbsent(task, any -> new ArrayList<>()).add(member);
    }
}
