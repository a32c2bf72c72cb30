package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.Round;
import java.util.List;

/** Checks that each group resumes on the new primary at an offset that is neither too high nor outdated. */
public final class GroupsContinue extends FactChecker {

    public GroupsContinue() {
        super("after a failover, each group resumes at a mirrored offset");
    }

    @Override
    public void check(Facts facts) {
        for (Round.Group group : facts.first(Round.class).map(Round::groups).orElse(List.of())) {
            String subject = facts.prefix() + "group " + group.name() + " in " + group.partition();
            require(
                    group.start() <= group.end(),
                    () -> subject + " resumes at " + group.start() + ", beyond the end " + group.end());
            require(
                    group.start() >= group.floor(),
                    () -> subject + " fell back from " + group.floor() + " to " + group.start());
        }
    }
}
