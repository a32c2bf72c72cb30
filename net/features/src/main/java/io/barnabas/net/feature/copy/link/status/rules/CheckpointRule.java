package io.barnabas.net.feature.copy.link.status.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.net.admin.message.link.LinkStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Turns the ages in the status of a link into the moments of its checkpoint. */
public final class CheckpointRule {

    /** The key of {@link LinkCheckpoint#syncedMs} for the last answer of the source to a fetch. */
    static final String CONTACT = "contact";

    /** Moments that are computed from ages differ a little although nothing has happened. */
    private static final long JITTER_MS = 2_000;

    private CheckpointRule() {}

    /**
     * Returns the checkpoint for a status; empty when it would tell no more than the stored one, as while the source is down.
     *
     * @param nowMs the time that the status was made with, from the same layout
     */
    public static Optional<LinkCheckpoint> next(LinkLayout layout, LinkStatus status, long nowMs) {
        Link link = layout.link();
        Map<UUID, Long> caughtUp = new HashMap<>();
        for (int i = 0; i < layout.topics().size(); i++) {
            Long lagMs = status.topics().get(i).lagMs();
            caughtUp.put(layout.topics().get(i).id(), lagMs == null ? 0 : nowMs - lagMs);
        }
        Map<String, Long> synced = new HashMap<>();
        status.ageMs().forEach((subject, ageMs) -> {
            if (ageMs != null && !subject.equals(LinkStatusRule.SCHEMAS)) {
                synced.put(subject, nowMs - ageMs);
            }
        });
        Optional.ofNullable(status.contactAgeMs()).ifPresent(ageMs -> synced.put(CONTACT, nowMs - ageMs));

        LinkCheckpoint next = LinkCheckpoint.of(layout.index(), caughtUp, synced);
        Link after = link.withCheckpoint(next);
        Map<String, Long> stored = link.checkpoint().syncedMs();
        boolean isNews = caughtUp.keySet().stream()
                        .anyMatch(id -> differ(
                                after.caughtUpMs(id).orElse(0),
                                link.caughtUpMs(id).orElse(0)))
                || synced.entrySet().stream()
                        .anyMatch(one -> differ(one.getValue(), stored.getOrDefault(one.getKey(), 0L)));
        return isNews ? Optional.of(next) : Optional.empty();
    }

    private static boolean differ(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) > JITTER_MS;
    }
}
