package io.barnabas.log.tier;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteCodec.Head;
import io.barnabas.log.tier.RemoteCodec.Page;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentPage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Stores the older segments of a manifest in objects of their own, so that an upload does not write them again.
 *
 * <pre>
 *   manifest  --&gt;  table  --&gt;  page, page, ...
 * </pre>
 *
 * <p>Pages and tables never change. They are written and read back before the object that names them, so an interrupted
 * write leaves only garbage. The segments of a lost page are a hole, which is filled from their objects like any other.
 *
 * <p>An instance remembers the objects of the last manifest, and does not transfer them again. For one thread at a time.
 */
final class ManifestPages {
    /** Limits the time of one write. The segments of further pages stay in the manifest's own object until the next. */
    private static final int MOST_WRITTEN = 32;

    private static final int READ_AT_ONCE = 16;

    private final StoredPartition stored;
    private final Map<PageName, Known> known = new HashMap<>();

    /** A page or table that is in the store, with the size of its object. */
    private record Known(Page page, long bytes) {}

    ManifestPages(StoredPartition stored) {
        this.stored = stored;
    }

    /** Returns the manifest with the segments of its pages. Fails if the store does not answer. */
    StoredPartition.Current load(Head head) throws IOException {
        return load(head, new OffsetRange(0, Long.MAX_VALUE));
    }

    /** As {@link #load(Head)}, without the pages that begin beyond some offsets or are followed by another below them. */
    StoredPartition.Current load(Head head, OffsetRange offsets) throws IOException {
        List<PageName> lost = new ArrayList<>();
        List<SegmentPage> pages = new ArrayList<>();
        for (Page table : read(head.table().stream().toList(), lost)) {
            read(reaching(table.pages(), offsets), lost)
                    .forEach(page -> pages.addAll(page.segments().pages()));
        }
        if (!lost.isEmpty()) {
            ObjectStore.requireMarker(stored.store());
        }
        return new StoredPartition.Current(head.manifest().withPages(pages), lost);
    }

    private static List<PageName> reaching(List<PageName> pages, OffsetRange offsets) {
        return IntStream.range(0, pages.size())
                .filter(i -> pages.get(i).fromOffset() < offsets.to()
                        && (i + 1 == pages.size() || pages.get(i + 1).fromOffset() > offsets.from()))
                .mapToObj(pages::get)
                .toList();
    }

    private List<Page> read(List<PageName> names, List<PageName> lost) throws IOException {
        try {
            names.stream()
                    .filter(name -> !known.containsKey(name))
                    .gather(Gatherers.mapConcurrent(READ_AT_ONCE, this::download))
                    .flatMap(Optional::stream)
                    .forEach(found -> known.put(found.page().name(), found));
        } catch (CompletionException e) {
            throw new IOException(e.getMessage(), e.getCause());
        }
        List<Page> pages = new ArrayList<>();
        for (PageName name : names) {
            Optional.ofNullable(known.get(name)).map(Known::page).ifPresentOrElse(pages::add, () -> lost.add(name));
        }
        return pages;
    }

    private Optional<Known> download(PageName name) {
        try {
            Optional<ByteBuffer> bytes = bytesOf(name);
            return bytes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Known(
                            RemoteCodec.page(name, bytes.get()), bytes.get().remaining()));
        } catch (DamagedObjectException | ArchivedObjectException lost) {
            return Optional.empty();
        } catch (IOException e) {
            throw new CompletionException(stored.directory() + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    private Optional<ByteBuffer> bytesOf(PageName name) throws IOException {
        return stored.store().get(stored.directory() + name).map(ObjectStore.Versioned::bytes);
    }

    /** Stores the settled pages of a manifest that the store lacks, and returns the rest for the manifest's own object. */
    Head store(Manifest manifest) throws IOException {
        IdentityHashMap<SegmentPage, PageName> existing = new IdentityHashMap<>(known.size());
        known.forEach((name, one) -> one.page().segments().pages().forEach(page -> existing.put(page, name)));
        int epoch = manifest.stamp().leaderEpoch();
        List<SegmentPage> pages = manifest.segments().pages();
        List<PageName> names = new ArrayList<>();
        List<RemoteSegment> rest = new ArrayList<>();
        for (int i = 0, written = 0; i < pages.size(); i++) {
            SegmentPage page = pages.get(i);
            PageName name = existing.get(page);
            // With the last page in the head, a manifest that has lost its other pages does not look empty.
            if (name != null && i + 1 < pages.size()) {
                names.add(name);
            } else if (manifest.segments().isSettled(i) && written++ < MOST_WRITTEN) {
                names.add(upload(new Page(newName(page.fromOffset(), epoch), PagedSegments.ofPage(page), List.of())));
            } else {
                rest.addAll(page);
            }
        }
        Optional<PageName> table = names.isEmpty() ? Optional.empty() : Optional.of(tableOf(names, epoch));
        table.ifPresent(names::add);
        if (known.size() > names.size()) {
            known.keySet().retainAll(Set.copyOf(names));
        }
        return new Head(manifest.withSegments(PagedSegments.of(rest)), table);
    }

    private PageName tableOf(List<PageName> names, int epoch) throws IOException {
        for (Known one : known.values()) {
            if (one.page().pages().equals(names)) {
                return one.page().name();
            }
        }
        return upload(new Page(newName(0, epoch), PagedSegments.of(List.of()), List.copyOf(names)));
    }

    private static PageName newName(long fromOffset, int epoch) {
        return new PageName(fromOffset, epoch, UUID.randomUUID().getLeastSignificantBits());
    }

    private PageName upload(Page page) throws IOException {
        byte[] bytes = RemoteCodec.encode(page);
        stored.store().put(stored.directory() + page.name(), ObjectStore.Content.of(bytes));
        if (!bytesOf(page.name()).equals(Optional.of(ByteBuffer.wrap(bytes)))) {
            throw new IOException(stored.directory() + page.name() + " differs from the uploaded data");
        }
        known.put(page.name(), new Known(page, bytes.length));
        return page.name();
    }

    /** Forgets the objects that a listing lacks, so that {@link #store} replaces them. Returns whether there were any. */
    boolean forgetMissing(Map<PageName, Long> sizes) {
        return known.values().removeIf(one -> sizes.getOrDefault(one.page().name(), -1L) != one.bytes());
    }

    boolean isUsed(PageName name) {
        return known.containsKey(name);
    }
}
