package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.StoredProblem;
import io.barnabas.net.admin.message.link.LinkProblem;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lasting problems that one task has found. They are stored in the metadata. */
final class KnownProblems {

    private static final Logger LOG = LoggerFactory.getLogger(KnownProblems.class);

    private final Standby standby;
    private final String check;
    private List<StoredProblem> known = List.of();

    KnownProblems(Standby standby, String check) {
        this.standby = standby;
        this.check = check;
    }

    /**
     * Notes the result of a round, and returns all problems that are known now.
     *
     * @param isComplete whether the round has checked everything; only then does it remove earlier problems
     */
    List<LinkProblem> update(List<LinkProblem> found, boolean isComplete) {
        MetadataImage image = standby.image();
        List<StoredProblem> stored = image.links().withId(standby.ref().id()).stream()
                .flatMap(link -> link.problems().stream())
                .filter(problem -> problem.check().equals(check))
                .toList();
        known = Stream.concat(
                        isComplete ? Stream.<StoredProblem>empty() : Stream.concat(stored.stream(), known.stream()),
                        found.stream().map(problem -> problem.stored(check)))
                .distinct()
                .limit(Problems.MOST_PROBLEMS)
                .toList();
        if (!Set.copyOf(known).equals(Set.copyOf(stored))) {
            try {
                standby.apply(new LinkCommand.StoreLinkProblems(standby.ref(), check, known));
            } catch (Standby.WriteFailedException e) {
                LOG.debug("cannot store the problems of a link; the next round tries again", e);
            }
        }
        return known.stream().map(LinkProblem::of).toList();
    }
}
