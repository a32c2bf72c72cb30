package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import java.util.List;
import java.util.stream.Stream;

/** The checks of every plan. They know what clients did and what the cluster reported, and nothing about single actions. */
public final class GeneralChecks {

    private GeneralChecks() {}

    public static List<Judgement> of(Observations seen) {
        Stream<Judgement> common =
                seen.wholeState().stream().flatMap(state -> Promises.tried(PlanHistory.of(seen, state)).stream());
        Stream<Findings> own = Stream.of(
                RecordsKept.neverErased(seen),
                NothingGoesBack.of(seen),
                ReportsAreTrue.of(seen),
                heals(seen),
                nodesRun(seen),
                LastValuesKept.of(seen));
        return Stream.concat(common, own.map(Findings::judgement)).toList();
    }

    private static Findings heals(Observations seen) {
        Findings findings =
                new Findings("the cluster becomes healthy by itself, or by the commands that status advises");
        findings.checked();
        seen.unresolved().forEach(problem -> findings.broken(problem, Place.of("cluster")));
        if (seen.state().isEmpty() && seen.unresolved().isEmpty()) {
            findings.undecided("the final state is unknown");
        }
        return findings;
    }

    private static Findings nodesRun(Observations seen) {
        Findings findings =
                new Findings("no node runs out of memory, or ends for a reason that the plan does not explain");
        findings.checked(seen.processes().started());
        seen.processes().failures().forEach(failure -> findings.broken(failure, Place.of("cluster")));
        return findings;
    }
}
