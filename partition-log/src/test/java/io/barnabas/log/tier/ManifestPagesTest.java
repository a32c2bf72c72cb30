package io.barnabas.log.tier;

import static io.barnabas.log.tier.rules.PagedSegments.PAGE_SIZE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.MemoryStore;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.SweepRule;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestPagesTest {
    /** The records and the milliseconds of a segment: a minute at 1 MB/s. */
    private static final long MINUTE = 60_000;

    private static final long BEGIN_MS = 1_800_000_000_000L;

    private final MemoryStore store = new MemoryStore();
    private final StoredPartition stored = StoredPartition.of(store, "t/", 0);
    private ManifestPages pages = new ManifestPages(stored);
    private Optional<String> version = Optional.empty();

    private static RemoteSegment segment(long number) {
        long from = number * MINUTE;
        SegmentName name = new SegmentName(from, from + MINUTE, 1, BEGIN_MS + from);
        return new RemoteSegment(name, from, from + MINUTE, 60_000_000, 500, name.uploadedMs(), 0);
    }

    private static Manifest manifestOf(int segments) {
        return Manifest.empty(0)
                .withSegments(PagedSegments.of(LongStream.range(0, segments)
                        .mapToObj(ManifestPagesTest::segment)
                        .toList()))
                .reaching(segments * MINUTE)
                .stamped(1, BEGIN_MS, 0, false);
    }

    private Manifest write(Manifest manifest) throws IOException {
        version = Optional.of(stored.replace(version, pages.store(manifest)).orElseThrow());
        return manifest;
    }

    private StoredPartition.Current read() throws IOException {
        return stored.manifest().orElseThrow();
    }

    private Manifest changeLeader() throws IOException {
        pages = new ManifestPages(stored);
        return pages.load(stored.decode(stored.manifestObject().orElseThrow())).manifest();
    }

    @Tag("cluster")
    @ParameterizedTest
    @CsvSource({"1, false, 13000", "365, false, 14000", "30, true, 45000"})
    void theCostOfAnUploadIsTheSameAfterADayAndAYear(int days, boolean expires, int maxBytes) throws IOException {
        int count = days * 1_440;
        Manifest manifest = manifestOf(count);
        for (long puts = -1; puts < store.count("put"); pages.store(manifest)) {
            puts = store.count("put");
        }
        write(manifest);
        manifest = changeLeader();
        AtomicLong bytes = new AtomicLong();
        AtomicLong requests = new AtomicLong();
        store.before((_, _) -> requests.incrementAndGet());
        store.storing((_, written) -> {
            bytes.addAndGet(written.length);
            return Optional.of(written);
        });

        for (int i = 0; i < PAGE_SIZE; i++) {
            manifest = manifest.with(segment(count + i), List.of());
            manifest = write(expires ? manifest.startingAt(i * MINUTE, BEGIN_MS + i) : manifest);
        }

        assertThat(bytes.get() / PAGE_SIZE).isLessThan(maxBytes);
        assertThat(requests.getAndSet(0)).isLessThanOrEqualTo(PAGE_SIZE + 8);
        assertThat(stored.manifestWithoutSegments().map(Manifest::endOffset)).contains(manifest.endOffset());
        assertThat(requests).hasValue(1);
    }

    @Test
    void aFollowerReadsOnlyThePagesOfTheOffsetsThatItErases() throws IOException {
        Manifest whole = write(manifestOf(20 * PAGE_SIZE));
        OffsetRange erased = new OffsetRange((7L * PAGE_SIZE - 1) * MINUTE, (7L * PAGE_SIZE + 1) * MINUTE);
        long before = store.count("get");

        Manifest part = stored.manifestFor(erased);

        assertThat(part.between(erased.from(), erased.to()))
                .hasSize(2)
                .isEqualTo(whole.between(erased.from(), erased.to()));
        assertThat(store.count("get") - before)
                .as("the head, the table and two pages")
                .isEqualTo(4);
    }

    @Test
    void aReaderGetsTheLastWholeWriteWhereverAnotherFails() throws Exception {
        Seeds.run("writes", 3, random -> {
            Manifest manifest = write(manifestOf(6 * PAGE_SIZE));
            for (int step = 1; step <= 30; step++) {
                long number = random.nextLong(manifest.startOffset() / MINUTE, manifest.endOffset() / MINUTE + 1);
                Manifest next = switch (random.nextInt(6)) {
                    case 0 -> manifest.startingAt(manifest.startOffset() + random.nextInt(PAGE_SIZE) * MINUTE, step);
                    case 1 -> manifest.forgetting(step - 10);
                    case 2 -> manifest.without(segment(number)::equals);
                    case 3 ->
                        manifest.abandonedFrom(Math.max(number * MINUTE, manifest.endOffset() - 256 * MINUTE), step);
                    case 4 -> changeLeader();
                    default -> manifest.with(segment(number), List.of());
                };
                AtomicLong callsLeft = new AtomicLong(random.nextInt(1, 12));
                store.before((_, _) -> {
                    if (callsLeft.decrementAndGet() == 0) {
                        throw new IOException("away");
                    }
                });
                try {
                    manifest = write(next);
                } catch (IOException e) {
                    assertThat(e).hasMessage("away");
                }
                store.fail();

                assertThat(read()).isEqualTo(new StoredPartition.Current(manifest, List.of()));
            }
        });
    }

    @Test
    void aPageThatTheStoreAcknowledgesAndDropsIsNotUsed() {
        store.storing((_, _) -> Optional.empty());

        assertThatThrownBy(() -> write(manifestOf(2 * PAGE_SIZE)))
                .hasMessageEndingWith(".page differs from the uploaded data");
        assertThat(store.count("replace")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "short", "another"})
    void aLostPageOrTableIsAHoleWhoseObjectsStay(String fault) throws IOException {
        Manifest manifest = write(manifestOf(3 * PAGE_SIZE));
        List<SegmentName> objects =
                manifest.segments().stream().map(RemoteSegment::name).toList();
        List<String> keys = store.pages();
        assertThat(keys).hasSize(3);
        long page = PAGE_SIZE * MINUTE;
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            byte[] intact = store.objects().remove(key);
            if (!fault.equals("missing")) {
                store.objects()
                        .put(
                                key,
                                fault.equals("short")
                                        ? Arrays.copyOf(intact, 20)
                                        : store.objects().get(keys.get((i + 1) % 3)));
            }

            StoredPartition.Current found = read();

            assertThat(found.lost()).map(name -> stored.directory() + name).containsExactly(key);
            assertThat(found.manifest().holes())
                    .singleElement()
                    .isIn(new OffsetRange(0, page), new OffsetRange(page, 2 * page), new OffsetRange(0, 2 * page));
            assertThat(SweepRule.garbage(found.manifest(), objects)).isEmpty();
            store.objects().put(key, intact);
        }
    }

    @Test
    void aPageIsNotLostIfTheStoreFailsOrIsAnother() throws IOException {
        write(manifestOf(2 * PAGE_SIZE));
        store.before((_, key) -> {
            if (key.endsWith(".page")) {
                throw new IOException("away");
            }
        });
        assertThatThrownBy(this::read)
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith(".page cannot be read: away");

        store.fail();
        store.objects().keySet().removeIf(key -> !key.endsWith("manifest"));
        assertThatThrownBy(this::read).hasMessageContaining(ObjectStore.MARKER);
    }
}
