package io.barnabas.net.broker.events;

import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.AuditEntry.Kind;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The entries that this node has yet to add to the audit trail. Recording never waits: when there is no room, the entry is counted
 * in a gap. For any thread.
 */
public final class AuditQueue {

    static final int MAX_CHARS = 4 << 20;

    private static final int MAX_TEXT_CHARS = 4_000;
    private static final int MAX_USER_CHARS = 300;
    private static final int ENTRY_CHARS = 100;
    private static final int MAX_REPEATING = 256;
    /** Further rejections of a user in a minute are counted without their details. */
    private static final int MAX_DETAILED = 20;

    private static final long MINUTE_MS = 60_000;

    private final int node;
    private final LongSupplier clockMs;
    private final long process = ThreadLocalRandom.current().nextLong();
    private final SequencedMap<List<Long>, AuditEntry> waiting = new LinkedHashMap<>();

    /** The rejections and gaps of the last minute, to which equal ones are added. */
    private final Map<List<String>, AuditEntry> repeating = new HashMap<>();

    private volatile Supplier<MetadataImage> image = () -> MetadataImage.EMPTY;
    private long numbers;
    private long chars;

    AuditQueue(int node, LongSupplier clockMs) {
        this.node = node;
        this.clockMs = clockMs;
    }

    /** Begins to take entries, whenever the metadata's level has a trail. */
    public void open(Supplier<MetadataImage> metadata) {
        image = metadata;
    }

    /** The metadata, from which the old values of a change are taken. */
    public MetadataImage image() {
        return image.get();
    }

    public boolean isOpen() {
        return image().has(FeatureLevels.Feature.AUDIT_TRAIL);
    }

    /** @param text one line without secrets */
    public synchronized void changed(String user, String address, String text) {
        if (!isOpen()) {
            return;
        }
        if (chars < MAX_CHARS) {
            put(entry(Kind.CHANGE, user, address, text));
        } else {
            gap("Node " + node
                    + " had no room for changes while the metadata quorum did not take them; its log has them");
        }
    }

    /** @param what the request and its error, without anything that a client can vary at will */
    public synchronized void rejected(String user, String address, String what, String subjects) {
        if (!isOpen()) {
            return;
        }
        String details = Words.shortened(subjects, MAX_TEXT_CHARS);
        long nowMs = clockMs.getAsLong();
        repeating.values().removeIf(entry -> Math.abs(nowMs - entry.timeMs()) >= MINUTE_MS);
        boolean isDetailed = repeating.containsKey(List.of(user, address, what, details))
                || repeating.keySet().stream()
                                .filter(known -> known.getFirst().equals(user))
                                .count()
                        < MAX_DETAILED;
        String shown = isDetailed ? details : "for further names";
        List<String> key = List.of(user, address, what, shown);
        // Half of the room is left for changes.
        if (repeating.containsKey(key) || repeating.size() < MAX_REPEATING && 2 * chars < MAX_CHARS) {
            repeat(key, () -> entry(Kind.REJECTION, user, address, (what + " " + shown).strip()));
        } else {
            gap("Node " + node + " left out rejected requests, because there were too many kinds");
        }
    }

    /** Notes that entries are missing. */
    public synchronized void gap(String text) {
        repeat(List.of(text), () -> entry(Kind.GAP, "", "", text));
    }

    private void repeat(List<String> key, Supplier<AuditEntry> first) {
        long nowMs = clockMs.getAsLong();
        put(repeating.compute(
                key,
                (_, last) ->
                        last == null || Math.abs(nowMs - last.timeMs()) >= MINUTE_MS ? first.get() : last.repeated()));
    }

    private AuditEntry entry(Kind kind, String user, String address, String text) {
        return new AuditEntry(
                clockMs.getAsLong(),
                process,
                ++numbers,
                node,
                kind,
                Words.shortened(user, MAX_USER_CHARS),
                address,
                Words.shortened(text, MAX_TEXT_CHARS),
                1);
    }

    /** Adds an entry as it is, such as one that an earlier process of this node has left. */
    public synchronized void put(AuditEntry entry) {
        if (waiting.put(List.of(entry.process(), entry.number()), entry) == null) {
            chars += size(entry);
        }
    }

    private static int size(AuditEntry entry) {
        return ENTRY_CHARS + entry.user().length() + entry.text().length();
    }

    /** Returns the oldest entries, up to a size. They stay until they are {@link #stored}. */
    public synchronized List<AuditEntry> oldest(long maxChars) {
        List<AuditEntry> entries = new ArrayList<>();
        long taken = 0;
        for (Iterator<AuditEntry> all = waiting.values().iterator();
                all.hasNext() && taken < maxChars;
                taken += size(entries.getLast())) {
            entries.add(all.next());
        }
        return entries;
    }

    /** Removes entries that the trail has, unless they have been repeated since. */
    public synchronized void stored(List<AuditEntry> entries) {
        for (AuditEntry entry : entries) {
            if (waiting.remove(List.of(entry.process(), entry.number()), entry)) {
                chars -= size(entry);
            }
        }
    }
}
