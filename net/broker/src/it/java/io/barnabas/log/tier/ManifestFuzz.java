package io.barnabas.log.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.tier.rules.EpochStart;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.SweepRule;
import io.barnabas.net.testing.Cost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fuzz target for manifests, segment indexes and the names of segments. An input is read as each of them. It is refused
 * with an {@link IOException}, or it survives a round trip and a node can work with it.
 */
public final class ManifestFuzz {

    private static final Cost ALLOWANCE = new Cost(64 << 20, Duration.ofSeconds(5));
    private static final SegmentName NAME = new SegmentName(10, 30, 3, 1_000);

    private ManifestFuzz() {}

    public static Stream<byte[]> seeds() {
        Manifest manifest = Manifest.empty(0)
                .with(segment(new SegmentName(0, 10, 1, 900)), List.of(new EpochStart(1, 0)))
                .with(segment(NAME), List.of(new EpochStart(3, 10)))
                .with(segment(new SegmentName(40, 50, 3, 1_100)), List.of())
                .stamped(3, 1_200, 55, false);
        RemoteIndex index = new RemoteIndex(
                List.of(new RemoteIndex.Chunk(20, 0, 100, 77, -5), new RemoteIndex.Chunk(30, 100, 300, -1, 6)),
                List.of(new AbortedTransaction(8, 4, 41)),
                List.of(new EpochStart(2, 10)),
                List.of(new RemoteIndex.Producer(8, (short) 1, 17, 29)),
                19);
        return Stream.of(
                RemoteBytes.withoutTrailer(RemoteBytes.of(manifest)),
                RemoteBytes.withoutTrailer(
                        RemoteBytes.of(manifest.startingAt(12, 1_300).abandonedFrom(25, 1_400))),
                RemoteBytes.withoutTrailer(RemoteBytes.of(index)),
                RemoteBytes.of(manifest),
                NAME.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static RemoteSegment segment(SegmentName name) {
        return new RemoteSegment(name, name.baseOffset(), name.nextOffset(), 400, 60, name.uploadedMs(), 0);
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() throws IOException {
        for (byte[] seed : seeds().toList()) {
            read(seed);
        }
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, ALLOWANCE, ManifestFuzz::read);
    }

    private static void read(byte[] input) throws IOException {
        // The fuzzer cannot guess a checksum, so the input is also read with a correct one.
        for (byte[] bytes : List.of(input, RemoteBytes.withTrailer(input))) {
            readManifest(bytes);
            readIndex(bytes);
        }
        SegmentName.parse(new String(input, StandardCharsets.UTF_8))
                .ifPresent(
                        name -> assertThat(SegmentName.parse(name.toString())).contains(name));
    }

    private static void readManifest(byte[] bytes) throws IOException {
        Manifest manifest;
        try {
            manifest = RemoteCodec.head(ByteBuffer.wrap(bytes)).manifest();
        } catch (IOException refused) {
            return;
        }
        assertThat(RemoteCodec.head(ByteBuffer.wrap(RemoteCodec.encode(manifest)))
                        .manifest())
                .isEqualTo(manifest);
        assertThat(manifest.segments()).allMatch(segment -> segment.recordBytes() >= 0 && segment.indexBytes() >= 0);
        manifest.segmentAt(manifest.startOffset());
        manifest.asOf(1_250).holes();
        manifest.forgetting(1_350).with(segment(NAME), List.of()).startingAt(20, 1_500);
        SweepRule.garbage(manifest, List.of(NAME));
        SweepRule.fillings(manifest, List.of(NAME));
    }

    private static void readIndex(byte[] bytes) throws IOException {
        RemoteIndex index;
        try {
            index = RemoteCodec.index(ByteBuffer.wrap(bytes));
        } catch (IOException refused) {
            return;
        }
        assertThat(RemoteCodec.index(ByteBuffer.wrap(RemoteCodec.encode(index))))
                .isEqualTo(index);
        assertThat(index.chunks()).allMatch(chunk -> chunk.position() >= 0 && chunk.sizeInBytes() >= 0);
    }
}
