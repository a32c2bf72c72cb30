package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.feature.copy.link.source.SourceProblems;
import io.barnabas.net.feature.copy.link.status.rules.GapProblems;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.util.Optional;

/** Tells the operator why a mirror partition does not follow its source, and what to do. */
final class FetchProblems {

    /** Elections and new topics cause errors for a moment. */
    private static final long GRACE_MS = 3_000;

    private FetchProblems() {}

    static Optional<LinkProblem> of(Link link, MirrorPartition.Progress progress) {
        return progress.problem()
                .filter(problem -> problem.isMismatch() || progress.problemAgeMs() >= GRACE_MS)
                .map(problem -> of(link, problem));
    }

    static LinkProblem of(Link link, MirrorProblem problem) {
        String reason =
                problem.reason().replace("the other cluster", "the source").replaceFirst("\\.$", "");
        String text = Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + ".";
        return switch (problem.kind()) {
            case UNREACHABLE ->
                Optional.ofNullable(problem.cause())
                        .map(cause -> SourceProblems.of(link, cause))
                        .orElseGet(() -> SourceProblems.unreachable(link.source()));
            case NOT_AUTHORIZED -> GapProblems.DENIED;
            case SOURCE_ERROR ->
                new LinkProblem(
                        Kind.SOURCE_UNREACHABLE,
                        "The partition cannot be fetched: " + reason + ".",
                        "Check the partition's leader and replicas at the source. Mirroring resumes"
                                + " automatically when they are available.");
            case WRONG_CLUSTER ->
                new LinkProblem(
                        Kind.WRONG_CLUSTER,
                        "Nothing is fetched, because " + reason + ".",
                        "If the source has moved, run 'barnabas link update " + link.name() + " --from HOST:PORT'.");
            case TOPIC_DELETED ->
                new LinkProblem(
                        Kind.TOPIC_DELETED,
                        text,
                        "The mirror topic keeps its records. If they are not needed, run 'barnabas topic"
                                + " delete TOPIC' here.");
            case TOPIC_RECREATED -> new LinkProblem(Kind.TOPIC_RECREATED, text, GapProblems.MIRROR_ANEW);
            case DIVERGED ->
                new LinkProblem(
                        Kind.DIVERGED,
                        "The partition has diverged from the source, for example after an unclean leader"
                                + " election: " + reason + ".",
                        GapProblems.DIVERGED.advice());
            case UNREADABLE ->
                new LinkProblem(
                        Kind.OTHER,
                        "Records cannot be mirrored: " + reason + ".",
                        "At the source, make another replica the leader, or delete the records up to the next batch.");
            case OPEN_TRANSACTION ->
                new LinkProblem(
                        Kind.OPEN_TRANSACTION,
                        text,
                        "Only committed records are mirrored. If the transaction hangs, abort it at the source.");
            case NOT_DELIVERED ->
                new LinkProblem(
                        Kind.OTHER, text, "Check the source's disks and, for a tiered topic, its remote storage.");
            case THROTTLED ->
                new LinkProblem(
                        Kind.THROTTLED,
                        text,
                        "At the source, raise consumer_byte_rate for the link's user or for the client id barnabas-link-"
                                + link.name() + ".");
            case DESTINATION ->
                new LinkProblem(
                        Kind.WRITE_FAILED,
                        "This cluster cannot store the records: " + reason + ".",
                        writeAdvice(problem));
        };
    }

    private static String writeAdvice(MirrorProblem problem) {
        String resumes = " Mirroring then resumes automatically, with the records that the source still has.";
        if (!(problem.cause() instanceof BatchAppends.RefusedException refused)) {
            return "'barnabas status' shows the nodes and replicas that are down; start or repair them." + resumes;
        }
        return switch (refused.reason()) {
            case STORAGE_FAILED ->
                "Free disk space or add a disk; 'barnabas status' shows the node and the disk." + resumes;
            case TOO_LARGE -> "Raise message.max.bytes in every node.properties, and restart the nodes." + resumes;
            case INVALID_BATCH, CORRUPT_BATCH -> "At the source, delete the records up to the next batch." + resumes;
            default -> "'barnabas status' shows the nodes and replicas that are down; start or repair them." + resumes;
        };
    }
}
