package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.LinkRules.done;

import io.barnabas.metadata.rules.image.FeatureLevels.Feature;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.StoredProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Stores what a link knows to be wrong. An entry stays until a later check or an operator removes it. */
final class LinkProblemRules {

    private LinkProblemRules() {}

    static Outcome recordGap(MetadataImage image, Link link, LinkCommand.RecordMirrorGap record) {
        MirrorGap gap = record.gap();
        if (!image.has(gap.cause().feature())) {
            return tooEarly();
        }
        Optional<MirrorTopic> mirror = link.mirror(record.topicId());
        if (mirror.isEmpty()
                || image.topic(record.topicId())
                        .flatMap(topic -> topic.partition(gap.partition()))
                        .isEmpty()) {
            return new Outcome.Refused(Refusal.UNKNOWN_TOPIC, "link '" + link.name() + "' has no such partition");
        }
        if (gap.from() < 0 || gap.to() <= gap.from()) {
            return LinkRules.invalid("a gap from offset " + gap.from() + " cannot end before " + gap.to());
        }
        MirrorTopic next = mirror.get().withGaps(gap.addedTo(mirror.get().gaps()));
        return done(image.withLink(link.withMirror(record.topicId(), next)));
    }

    static Outcome resolveGap(MetadataImage image, Link link, LinkCommand.ResolveMirrorGap resolved) {
        if (!image.has(Feature.HISTORIES)) {
            return tooEarly();
        }
        return done(link.mirror(resolved.topicId())
                .map(mirror -> mirror.withoutGaps(
                        gap -> gap.partition() == resolved.partition() && gap.cause() == resolved.cause()))
                .map(mirror -> image.withLink(link.withMirror(resolved.topicId(), mirror)))
                .orElse(image));
    }

    static Outcome store(MetadataImage image, Link link, LinkCommand.StoreLinkProblems result) {
        if (!image.has(Feature.HISTORIES)) {
            return tooEarly();
        }
        List<StoredProblem> all = new ArrayList<>(link.problems());
        all.removeIf(problem -> problem.check().equals(result.check()));
        all.addAll(result.problems());
        return all.size() > StoredProblem.MOST
                ? LinkRules.invalid("a link can store at most " + StoredProblem.MOST + " problems")
                : done(image.withLink(link.withProblems(all)));
    }

    static Outcome clear(MetadataImage image, Link link) {
        Link cleared = link.ownsTopics() ? link : link.withProblems(List.of());
        for (Map.Entry<UUID, MirrorTopic> mirror : link.mirrors().entrySet()) {
            if (!mirror.getValue().gaps().isEmpty()) {
                cleared = cleared.withMirror(
                        mirror.getKey(),
                        mirror.getValue()
                                .withoutGaps(gap ->
                                        !link.ownsTopics() || !gap.cause().isRechecked()));
            }
        }
        return done(image.withLink(cleared.withItems(List.of(), List.of(Link.SOURCE_REVERTED))));
    }

    private static Outcome tooEarly() {
        return LinkRules.invalid("storing this problem of a link needs feature level " + Feature.HISTORIES.level());
    }
}
