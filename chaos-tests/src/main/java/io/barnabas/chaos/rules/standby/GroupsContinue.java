package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;

/** Checks that each group resumes on the new primary at an offset that is neither too high nor outdated. */
final class GroupsContinue implements RoundChecker {

    @Override
    public String promise() {
        return "each group continues without a gap";
    }

    @Override
    public void check(Round round, Findings findings) {
        for (Round.Group group : round.groups()) {
            findings.checked();
            String subject = "group " + group.name() + " in " + group.partition();
            Place place = Place.of(group.name());
            if (group.start() > group.end()) {
                findings.broken(
                        round.says(subject + " resumes at " + group.start() + ", beyond the end " + group.end()),
                        place);
            } else if (group.start() < group.floor()) {
                findings.broken(
                        round.says(subject + " fell back from " + group.floor() + " to " + group.start()), place);
            }
            long passed = Math.max(group.start(), group.reached());
            round.readings().primary().of(group.partition()).stream()
                    .filter(entry -> entry.offset() < passed && !group.read().contains(entry.id()))
                    .findFirst()
                    .ifPresent(skipped -> findings.broken(
                            round.says(subject + " skipped record " + skipped.id() + " at offset " + skipped.offset()),
                            place));
        }
    }
}
