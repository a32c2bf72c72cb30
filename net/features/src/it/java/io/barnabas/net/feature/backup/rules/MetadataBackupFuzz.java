package io.barnabas.net.feature.backup.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.testing.Cost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The fuzz target for metadata backups, their names, and the marks of restored topics. An input is read as each of them. It is
 * refused with an {@link IOException}, or its entries are complete and survive a round trip.
 */
public final class MetadataBackupFuzz {

    /** Gzip expands an input up to a thousand times. */
    private static final Cost ALLOWANCE = new Cost(256 << 20, Duration.ofSeconds(5));

    private MetadataBackupFuzz() {}

    /** A whole backup, and one with each kind of entry alone. */
    public static Stream<byte[]> seeds() throws IOException {
        List<String> lines = GoldenBackupTest.LINES.lines().toList();
        Stream<String> backups = lines.subList(1, lines.size() - 1).stream()
                .map(line -> lines.getFirst() + "\n" + line + "\n{\"end\":{\"entries\":1}}\n");
        Stream<String> others = Stream.of(
                GoldenBackupTest.LINES,
                new BackupName(1_800_000_000_000L, 7, -1).toString(),
                new RestoreMark("20260101-0123abcd", "topics/t/i.0/", OptionalLong.of(5)).toString());
        return Stream.concat(
                Stream.concat(backups, others).map(text -> text.getBytes(UTF_8)),
                Stream.of(GoldenBackupTest.gzip(GoldenBackupTest.LINES)));
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() throws IOException {
        for (byte[] seed : seeds().toList()) {
            read(seed);
        }
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, ALLOWANCE, MetadataBackupFuzz::read);
    }

    private static void read(byte[] input) throws IOException {
        readBackup(input);
        // The fuzzer cannot guess the checksum of gzip, so the input is also read as the uncompressed lines.
        readBackup(GoldenBackupTest.gzip(input));
        String text = new String(input, UTF_8);
        BackupName.parse(text)
                .ifPresent(name -> assertThat(BackupName.parse(name.toString())).contains(name));
        Follows.parse(text).restore().ifPresent(mark -> {
            assertThat(Follows.parse(mark.toString()).restore()).contains(mark);
            assertThat(mark.options()).contains(mark.storageId());
        });
    }

    private static void readBackup(byte[] bytes) throws IOException {
        List<BackupEntry> entries;
        try {
            entries = GoldenBackupTest.read(bytes);
        } catch (IOException refused) {
            return;
        }
        ByteArrayOutputStream again = new ByteArrayOutputStream();
        try (BackupFormat.Writer writer = new BackupFormat.Writer(again, "c", 5)) {
            for (BackupEntry entry : entries) {
                assertThat(elementsOf(entry)).as("elements of %s", entry).doesNotContainNull();
                writer.add(entry);
            }
        }
        assertThat(GoldenBackupTest.read(again.toByteArray())).isEqualTo(entries);
    }

    /** Returns the elements of an entry's collections, which a restore uses without a check for null. */
    private static Stream<Object> elementsOf(BackupEntry entry) {
        return switch (entry) {
            case BackupEntry.Topic topic ->
                Stream.concat(topic.settings().values().stream(), topic.highWatermarks().values().stream());
            case BackupEntry.Settings settings ->
                settings.values().values().stream().map(Object.class::cast);
            case BackupEntry.Quota quota -> quota.limits().values().stream().map(Object.class::cast);
            case BackupEntry.Group group -> group.positions().stream().map(Object.class::cast);
            default -> Stream.empty();
        };
    }
}
