package io.barnabas.log.tier.rules;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The segments of a {@link Manifest}: an immutable list in pages. A changed list shares all unchanged pages with the original,
 * so only the others have to be built and stored.
 */
public final class PagedSegments extends AbstractList<RemoteSegment> implements RandomAccess {
    /** The most segments of a page, which is part of the stored format. */
    public static final int PAGE_SIZE = 512;

    /** The newest segments, which {@link UploadRule} is likely to merge. */
    private static final int RECENT = Math.ceilDiv(PAGE_SIZE, 8);

    private final List<SegmentPage> pages;

    /** The index of each page's first segment, and then the size. */
    private final int[] firsts;

    private PagedSegments(List<SegmentPage> pages) {
        this.pages = List.copyOf(pages);
        this.firsts = new int[pages.size() + 1];
        for (int i = 0; i < pages.size(); i++) {
            firsts[i + 1] = firsts[i] + pages.get(i).size();
        }
    }

    public static PagedSegments of(List<RemoteSegment> segments) {
        return new PagedSegments(split(segments, PAGE_SIZE));
    }

    public static PagedSegments ofPage(SegmentPage page) {
        return new PagedSegments(List.of(page));
    }

    private static List<SegmentPage> split(List<RemoteSegment> segments, int pageSize) {
        List<SegmentPage> pages = new ArrayList<>();
        for (int from = 0; from < segments.size(); from += pageSize) {
            pages.add(new SegmentPage(segments.subList(from, Math.min(segments.size(), from + pageSize))));
        }
        return pages;
    }

    @Override
    public RemoteSegment get(int index) {
        int page = pageOf(Objects.checkIndex(index, size()));
        return pages.get(page).get(index - firsts[page]);
    }

    @Override
    public int size() {
        return firsts[pages.size()];
    }

    private int pageOf(int index) {
        int found = Arrays.binarySearch(firsts, index);
        return found >= 0 ? found : -found - 2;
    }

    public List<SegmentPage> pages() {
        return pages;
    }

    /** Whether a page is away from the places that change often: the end, the log start, and the oldest expired segment. */
    public boolean isSettled(int page) {
        SegmentPage segments = pages.get(page);
        return size() - firsts[page + 1] >= RECENT
                && (segments.getFirst().expiredMs() == 0
                        || (page > 0 && segments.getLast().expiredMs() != 0));
    }

    /** Returns the index of the first segment that reaches beyond an offset; the size if none does. */
    int firstBeyond(long offset) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).toOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the bytes of the records in the segments that reach beyond an offset. */
    public long recordBytesFrom(long offset) {
        int first = firstBeyond(offset);
        long bytes = 0;
        for (int page = pageOf(first); page < pages.size(); page++) {
            bytes += pages.get(page).recordBytesFrom(Math.max(0, first - firsts[page]));
        }
        return bytes;
    }

    /** Returns this list with a segment in place of all that share offsets with it. */
    PagedSegments with(RemoteSegment added) {
        if (isEmpty()) {
            return of(List.of(added));
        }
        int from = firstBeyond(added.fromOffset());
        int to = from;
        while (to < size() && get(to).fromOffset() < added.toOffset()) {
            to++;
        }
        int firstPage = Math.min(pageOf(from), pages.size() - 1);
        int nextPage = (to > from ? pageOf(to - 1) : firstPage) + 1;
        List<RemoteSegment> changed = new ArrayList<>(subList(firsts[firstPage], from));
        changed.add(added);
        changed.addAll(subList(to, firsts[nextPage]));
        // Appends leave full pages behind. Insertions halve a full page, or each would split off a single segment.
        boolean isHalved = to < size() && changed.size() > PAGE_SIZE;
        List<SegmentPage> all = new ArrayList<>(pages.subList(0, firstPage));
        all.addAll(split(changed, isHalved ? Math.ceilDiv(changed.size(), 2) : PAGE_SIZE));
        all.addAll(pages.subList(nextPage, pages.size()));
        return new PagedSegments(all);
    }

    /** Returns this list with more pages, which are in order and share no offsets with it. */
    PagedSegments withPages(List<SegmentPage> added) {
        List<SegmentPage> all = new ArrayList<>();
        int from = 0;
        for (SegmentPage page : added) {
            int to = Math.max(from, firstBeyond(page.fromOffset()));
            all.addAll(split(subList(from, to), PAGE_SIZE));
            all.add(page);
            from = to;
        }
        all.addAll(split(subList(from, size()), PAGE_SIZE));
        return new PagedSegments(all);
    }

    /** Returns this list after an edit that changes or removes single segments. */
    PagedSegments edited(UnaryOperator<Stream<RemoteSegment>> edit) {
        return editedUpTo(Long.MAX_VALUE, edit);
    }

    /** As {@link #edited}, for an edit that leaves the segments beyond an offset alone. */
    PagedSegments editedUpTo(long offset, UnaryOperator<Stream<RemoteSegment>> edit) {
        List<SegmentPage> all = new ArrayList<>();
        for (SegmentPage page : pages) {
            List<RemoteSegment> after =
                    page.fromOffset() <= offset ? edit.apply(page.stream()).toList() : page;
            all.addAll(after.equals(page) ? List.of(page) : split(after, PAGE_SIZE));
        }
        return new PagedSegments(all);
    }
}
