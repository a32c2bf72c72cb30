package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The numbers of records with each job's key, around the last redrive. A job gets a dead letter whenever it is rejected,
 * and one that arrives during the redrive may be left.
 *
 * @param queued the records in the queue's topic after the redrive, including the original
 */
public record RedriveCounts(
        Map<String, Integer> lettersBefore, Map<String, Integer> queued, Map<String, Integer> lettersAfter) {
    /** Returns a sentence for each rejected job that has no dead letter, or was not redriven once for each. */
    public List<String> violations(Set<String> jobs) {
        List<String> violations = new ArrayList<>();
        for (String job : new TreeSet<>(jobs)) {
            int letters = lettersBefore.getOrDefault(job, 0);
            int redriven = queued.getOrDefault(job, 0) - 1;
            if (letters == 0 || redriven < letters || redriven > lettersAfter.getOrDefault(job, 0)) {
                violations.add(job + " has " + letters + " dead letters, and was redriven " + redriven + " times");
            }
        }
        return violations;
    }
}
