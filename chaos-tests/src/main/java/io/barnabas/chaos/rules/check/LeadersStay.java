package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.chaos.rules.plan.Fault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks that no node loses and regains a leadership during one network fault, and that delay and loss cause no
 * election at all. A response counts only if its leader epoch is the highest so far, since nodes may lag.
 */
public final class LeadersStay extends ProbedFaults {

    /** The first response that showed a leader epoch. */
    private record Term(int node, long epoch, Operation seen) {

        long timeNs() {
            return seen.completion().timeNs();
        }
    }

    private final Map<TopicPartition, List<Term>> terms = new LinkedHashMap<>();

    @Override
    public String promise() {
        return "leadership does not move back and forth during a network fault, and delay with loss does not move it";
    }

    @Override
    public void completed(Operation operation) {
        if (operation.result() instanceof Result.Ok(Answer.Leaders answer)) {
            for (Answer.Leaders.Leader leader : answer.leaders()) {
                List<Term> known = terms.computeIfAbsent(leader.partition(), _ -> new ArrayList<>());
                if (known.isEmpty() || leader.epoch() > known.getLast().epoch()) {
                    known.add(new Term(leader.node(), leader.epoch(), operation));
                }
            }
        }
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        for (Period fault : periods()) {
            terms.forEach((partition, all) -> check(fault, partition, during(fault, all), findings));
        }
        return findings.judgement();
    }

    /** Returns the term in which the fault began, and those that began during it. */
    private static List<Term> during(Period fault, List<Term> all) {
        List<Term> during = new ArrayList<>();
        for (Term term : all) {
            if (term.timeNs() < fault.begin().timeNs()) {
                during.clear();
            }
            if (term.timeNs() <= fault.toNs()) {
                during.add(term);
            }
        }
        return during;
    }

    private static void check(Period fault, TopicPartition partition, List<Term> during, Findings findings) {
        findings.checked();
        List<Integer> leaders = new ArrayList<>();
        for (Term term : during) {
            if (leaders.isEmpty() || leaders.getLast() != term.node()) {
                leaders.add(term.node());
            }
        }
        boolean isBroken = fault.begin().kind().equals(Fault.Delay.KIND)
                ? during.size() > 1
                : Set.copyOf(leaders).size() < leaders.size();
        if (isBroken) {
            findings.broken(
                    fault.name() + ": " + partition + " was led by "
                            + during.stream()
                                    .map(term -> "node " + term.node() + " in epoch " + term.epoch())
                                    .toList(),
                    fault.place(),
                    List.of(fault.begin(), during.getLast().seen().completion()));
        }
    }
}
