package io.barnabas.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.tier.rules.CompactionHistory;
import io.barnabas.log.tier.rules.EpochStart;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.seeds.GoldenBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes that are in users' buckets, which every later release must read. */
class RemoteCodecTest {
    private static final SegmentName NAME = new SegmentName(10, 30, 3, 1_800_000_000_000L);
    private static final RemoteSegment SEGMENT = new RemoteSegment(NAME, 11, 28, 4_000, 60, -1, 5);
    private static final Manifest MANIFEST = new Manifest(
            new Manifest.Stamp(4, 9, 7, 33, false),
            new Manifest.Start(12, 6),
            28,
            20,
            PagedSegments.of(List.of(SEGMENT)),
            List.of(SEGMENT.within(15, 99)),
            CompactionHistory.NONE,
            List.of(new EpochStart(2, 10)));
    private static final RemoteIndex INDEX = new RemoteIndex(
            List.of(new RemoteIndex.Chunk(20, 0, 1_000, 77, -5), new RemoteIndex.Chunk(30, 1_000, 3_000, -1, 6)),
            List.of(new AbortedTransaction(8, 4, 41)),
            List.of(new EpochStart(2, 10)),
            List.of(new RemoteIndex.Producer(8, (short) 1, 17, 29)),
            19);
    private static final String MANIFEST_1 =
            "CAEQBBgJIAcoITAMOAZAHEgUUhoIChAUGAMggKDxwrE0KAEwAjigH0A8SAFQBVoaCAoQFBgDIICg8cKxNCgFMAI4oB9APEgBUAViBAgCEAoAAABQxUlXgg==";
    private static final String INDEX_1 =
            "CAESDQgUEOgHGJoBJfv///8SDAgeELgXGAElBgAAABoGCAgQBBgpIgQIAhAKKggICBABGBEgHTATAAAAORxiXk4=";

    private static ByteBuffer bytes(String base64) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(base64));
    }

    @Test
    void formatOneIsWrittenAndRead() throws IOException {
        assertThat(List.of(
                        Base64.getEncoder().encodeToString(RemoteCodec.encode(MANIFEST)),
                        Base64.getEncoder().encodeToString(RemoteCodec.encode(INDEX))))
                .containsExactly(MANIFEST_1, INDEX_1);
        assertThat(RemoteCodec.head(bytes(MANIFEST_1)).manifest()).isEqualTo(MANIFEST);
        assertThat(RemoteCodec.index(bytes(INDEX_1))).isEqualTo(INDEX);
        assertThat(NAME).hasToString("00000000000000000010-30-3-1800000000000.segment");
        assertThat(SegmentName.parse(NAME.toString())).contains(NAME);
    }

    @Test
    void earlierStartsOfFeatureLevelFiveAreWrittenAndRead() throws IOException {
        Manifest moved = Manifest.empty(0).startingAt(600, 5).startingAt(610, 9);
        String golden = "CAEQ////////////ATDiBDgJQOIEcgByBQjYBBAFAAAAHhVHz3g=";
        assertThat(Base64.getEncoder().encodeToString(RemoteCodec.encode(moved)))
                .isEqualTo(golden);
        assertThat(RemoteCodec.head(bytes(golden)).manifest()).isEqualTo(moved);
    }

    @Test
    void compactionsOfFeatureLevelTenAreWrittenAndRead() throws IOException {
        Manifest compacted = MANIFEST.withCompacted(SEGMENT, 8, 100).withCompacted(SEGMENT, 9, 100);
        String golden =
                "CAEQBBgJIAcoITAMOAZAHEgUUhoIChAUGAMggKDxwrE0KAEwAjigH0A8SAFQBVoaCAoQFBgDIICg8cKxNCgFMAI4oB9APEgBUAViBAgCEAqqASAICBAJGhoIChAUGAMggKDxwrE0KAEwAjigH0A8SAFQCAAAAHNb3NTZ";

        assertThat(Base64.getEncoder().encodeToString(RemoteCodec.encode(compacted)))
                .isEqualTo(golden);
        assertThat(RemoteCodec.head(bytes(golden)).manifest()).isEqualTo(compacted);
    }

    @Test
    void pagesOfFeatureLevelTenAreWrittenAndRead() throws Exception {
        RemoteCodec.Page page = new RemoteCodec.Page(new PageName(11, 4, -2), MANIFEST.segments(), List.of());
        RemoteCodec.Page table =
                new RemoteCodec.Page(new PageName(0, 4, 7), PagedSegments.of(List.of()), List.of(page.name()));
        RemoteCodec.Head head = new RemoteCodec.Head(MANIFEST, Optional.of(table.name()));

        GoldenBytes.hold(
                RemoteCodecTest.class,
                "manifest-pages.properties",
                List.of(
                        new GoldenBytes.Sample(
                                "manifest",
                                head,
                                RemoteCodec.encode(head),
                                bytes -> RemoteCodec.head(ByteBuffer.wrap(bytes))),
                        sample(table),
                        sample(page)));
        assertThat(PageName.parse(page.name().toString())).contains(page.name());
    }

    private static GoldenBytes.Sample sample(RemoteCodec.Page page) {
        return new GoldenBytes.Sample(
                page.name().toString(),
                page,
                RemoteCodec.encode(page),
                bytes -> RemoteCodec.page(page.name(), ByteBuffer.wrap(bytes)));
    }

    @Test
    void anInvalidSizeIsRefusedDespiteACorrectChecksum() {
        for (RemoteSegment segment : List.of(
                new RemoteSegment(NAME, 10, 30, -1, 60, -1, 0), new RemoteSegment(NAME, 10, 30, 4_000, -1, -1, 0))) {
            byte[] manifest = RemoteCodec.encode(Manifest.empty(10).with(segment, List.of()));

            assertThatThrownBy(() -> RemoteCodec.head(ByteBuffer.wrap(manifest)))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessage("it has the invalid size -1");
        }
        for (int size : List.of(-1, Integer.MAX_VALUE)) {
            List<RemoteIndex.Chunk> chunks =
                    List.of(new RemoteIndex.Chunk(20, 0, 1_000, -1, 0), new RemoteIndex.Chunk(30, 1_000, size, -1, 0));
            byte[] index = RemoteCodec.encode(new RemoteIndex(chunks, List.of(), List.of(), List.of(), 0));

            assertThatThrownBy(() -> RemoteCodec.index(ByteBuffer.wrap(index)))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("invalid size");
        }
    }

    @Test
    void everyChangedOrMissingByteIsNoticed() {
        byte[] whole = RemoteCodec.encode(MANIFEST);
        for (int at = 0; at < whole.length; at++) {
            ByteBuffer changed = ByteBuffer.wrap(whole.clone()).put(at, (byte) (whole[at] ^ 4));
            ByteBuffer shorter = ByteBuffer.wrap(whole, 0, at);
            assertThatThrownBy(() -> RemoteCodec.head(changed)).hasMessageContaining("checksum");
            assertThatThrownBy(() -> RemoteCodec.head(shorter)).hasMessageContaining("checksum");
        }
    }
}
