package io.barnabas.metadata.rules.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.group.streams.StickyTaskAssignor.Candidate;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StickyTaskAssignorTest {

    private static final TaskRole ACTIVE = new TaskRole("state", true);

    private final Map<String, Candidate> members = new TreeMap<>();

    private void add(String id, String process, String zone) {
        members.put(id, new Candidate(process, Map.of("zone", zone), Map.of(), Map.of()));
    }

    private void assign(Map<String, Integer> counts, int standbys) {
        var result = StickyTaskAssignor.assign(members, counts, "state"::equals, standbys);
        members.replaceAll((id, member) -> new Candidate(member.process(), member.tags(), result.get(id), Map.of()));
    }

    private static Set<Integer> tasks(Candidate member, TaskRole role) {
        return member.current().getOrDefault(role, Set.of());
    }

    private List<Candidate> holders(TaskRole role, int partition) {
        return members.values().stream()
                .filter(member -> tasks(member, role).contains(partition))
                .toList();
    }

    private void assertEven(TaskRole... roles) {
        var loads = members.values().stream()
                .mapToInt(member -> Stream.of(roles)
                        .mapToInt(role -> tasks(member, role).size())
                        .sum())
                .summaryStatistics();
        assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(1);
    }

    @Test
    void tasksAreEvenAndTheirCopiesInOtherProcessesAndZones() throws Exception {
        Seeds.run("tasks", 100, random -> {
            members.clear();
            TaskRole plain = new TaskRole("plain", true);
            Map<String, Integer> counts = Map.of("state", random.nextInt(1, 20), "plain", random.nextInt(1, 20));
            for (int round = 0; round < 10; round++) {
                members.remove("m" + random.nextInt(10));
                int process = random.nextInt(5);
                add("m" + round, "p" + process, "z" + process % 3);
                int standbys = random.nextInt(3);
                assign(counts, standbys);
                assertEven(ACTIVE);
                assertEven(ACTIVE, plain);
                for (int partition = 0; partition < counts.get("plain"); partition++) {
                    assertThat(holders(plain, partition)).hasSize(1);
                    assertThat(holders(plain.other(), partition)).isEmpty();
                }
                for (int partition = 0; partition < counts.get("state"); partition++) {
                    List<Candidate> copies = new ArrayList<>(holders(ACTIVE, partition));
                    assertThat(copies).hasSize(1);
                    copies.addAll(holders(ACTIVE.other(), partition));
                    assertThat(copies).extracting(Candidate::process).doesNotHaveDuplicates();
                    for (var place : List.<Function<Candidate, Object>>of(Candidate::process, Candidate::tags)) {
                        long places =
                                members.values().stream().map(place).distinct().count();
                        assertThat(copies.stream().map(place).distinct().count())
                                .isEqualTo(Math.min(places, standbys + 1));
                    }
                }
            }
        });
    }

    @Test
    void tasksMoveOnlyToANewMember() throws Exception {
        Seeds.run("sticky tasks", 50, random -> {
            members.clear();
            Map<String, Integer> counts = Map.of("state", random.nextInt(1, 40));
            for (int round = 0; round < 8; round++) {
                Map<String, Candidate> before = Map.copyOf(members);
                add("m" + round, "p" + random.nextInt(4), "");
                assign(counts, 1);
                before.forEach((id, member) ->
                        assertThat(tasks(members.get(id), ACTIVE)).isSubsetOf(tasks(member, ACTIVE)));
            }
        });
    }

    @Test
    void aStandbyTakesOver() {
        List.of("a", "b", "c", "d").forEach(id -> add(id, id, ""));
        assign(Map.of("state", 4), 1);
        String standby = holders(ACTIVE.other(), 3).getFirst().process();
        members.remove(holders(ACTIVE, 3).getFirst().process());
        assign(Map.of("state", 4), 1);
        assertThat(holders(ACTIVE, 3).getFirst().process()).isEqualTo(standby);
    }

    @Test
    void afterARestartTasksGoWhereTheirNewestStateIs() {
        members.put("a", new Candidate("a", Map.of(), Map.of(), Map.of(new Task("state", 0), 5L)));
        members.put("b", new Candidate("b", Map.of(), Map.of(), Map.of(new Task("state", 0), 9L)));
        assign(Map.of("state", 2), 0);
        assertThat(tasks(members.get("b"), ACTIVE)).containsExactly(0);
    }
}
