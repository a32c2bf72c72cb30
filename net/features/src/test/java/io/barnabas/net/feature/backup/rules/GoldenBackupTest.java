package io.barnabas.net.feature.backup.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** The lines of format 1 are read by every later release. */
class GoldenBackupTest {

    static final String LINES = """
            {"backup":{"format":1,"clusterId":"c","timeMs":5}}
            {"topic":{"id":"i","name":"t","partitions":2,"replicationFactor":3,"settings":{"k":"v"},"directory":"d/","highWatermarks":{"1":9}}}
            {"settings":{"resource":"group","name":"g","values":{"k":"v"}}}
            {"credential":{"user":"jörg","mechanism":"SCRAM-SHA-256","iterations":4096,"salt":"AQ==","storedKey":"Ag==","serverKey":"Aw=="}}
            {"acl":{"resourceType":"TOPIC","patternType":"LITERAL","name":"t","principal":"User:a","host":"*","operation":"READ","permission":"DENY"}}
            {"quota":{"entity":{"user":null},"limits":{"producer_byte_rate":1.5}}}
            {"group":{"id":"g","share":false,"positions":[{"topic":"t","partition":1,"offset":8,"metadata":"m"}]}}
            {"end":{"entries":6}}
            """;

    private static final List<BackupEntry> ENTRIES = List.of(
            new BackupEntry.Topic("i", "t", 2, 3, Map.of("k", "v"), "d/", Map.of(1, 9L)),
            new BackupEntry.Settings("group", "g", Map.of("k", "v")),
            new BackupEntry.Credential("jörg", "SCRAM-SHA-256", 4096, "AQ==", "Ag==", "Aw=="),
            new BackupEntry.Acl("TOPIC", "LITERAL", "t", "User:a", "*", "READ", "DENY"),
            new BackupEntry.Quota(Collections.singletonMap("user", null), Map.of("producer_byte_rate", 1.5)),
            new BackupEntry.Group("g", false, List.of(new BackupEntry.Position("t", 1, 8, "m"))));

    @Test
    void entriesAreWrittenAndReadAsTheseLines() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (BackupFormat.Writer writer = new BackupFormat.Writer(bytes, "c", 5)) {
            for (BackupEntry entry : ENTRIES) {
                writer.add(entry);
            }
        }

        assertThat(new GZIPInputStream(new ByteArrayInputStream(bytes.toByteArray())).readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(LINES);
        assertThat(read(gzip(LINES))).isEqualTo(ENTRIES);
    }

    @Test
    void additionsOfALaterReleaseAreSkipped() throws IOException {
        String later = LINES.replace("{\"end\":{\"entries\":6", "{\"new\":{}}\n{\"end\":{\"entries\":7")
                .replace("\"share\"", "\"new\":1,\"share\"");

        assertThat(read(gzip(later))).isEqualTo(ENTRIES);
        assertThatThrownBy(() -> read(gzip(LINES.replace("\"format\":1", "\"format\":2"))))
                .isInstanceOf(BackupFormat.NewerFormatException.class);
    }

    @Test
    void damageIsNoticed() throws IOException {
        byte[] intact = gzip(LINES);
        byte[] wrongChecksum = intact.clone();
        wrongChecksum[intact.length - 6] ^= 1;

        for (byte[] damaged : List.of(
                wrongChecksum,
                Arrays.copyOf(intact, intact.length - 1),
                new byte[0],
                gzip(LINES.replaceFirst("\\{\"acl.*\n", "")),
                gzip(LINES.replace("\"name\":\"t\",", "")))) {
            assertThatThrownBy(() -> read(damaged)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aNullInACollectionIsRefused() throws IOException {
        for (String lines : List.of(
                LINES.replace("\"settings\":{\"k\":\"v\"}", "\"settings\":{\"k\":null}"),
                LINES.replace("\"values\":{\"k\":\"v\"}", "\"values\":{\"k\":null}"),
                LINES.replace("\"1\":9", "\"1\":null"),
                LINES.replace("\"1\":9", "\"1\":\"\""),
                LINES.replace("1.5", "null"),
                LINES.replace("\"positions\":[", "\"positions\":[null,"))) {
            byte[] backup = gzip(lines);

            assertThatThrownBy(() -> read(backup), lines).isInstanceOf(IOException.class);
        }
    }

    static byte[] gzip(String text) throws IOException {
        return gzip(text.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    static List<BackupEntry> read(byte[] bytes) throws IOException {
        List<BackupEntry> entries = new ArrayList<>();
        BackupFormat.read(new ByteArrayInputStream(bytes), entries::add);
        return entries;
    }
}
