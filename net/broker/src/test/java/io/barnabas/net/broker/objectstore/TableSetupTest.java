package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.MetadataCommand.AlterConfigs;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableSetupTest {
    private static final Map<String, String> APPEND = Map.of("remote.storage.enable", "true", "table.mode", "append");
    private static final Map<String, String> URLS =
            Map.of("storage.url", "s3://bucket/log", "table.url", "s3://bucket/t");

    private static MetadataImage cluster(int level, Map<String, String> settings) {
        return MetadataImage.EMPTY.withFeatureLevel(level).withConfigs(new ConfigResource.AllNodes(), settings);
    }

    private static String refusal(MetadataImage image, Map<String, String> before, Map<String, String> after) {
        return StorageLayout.validationError(image, "orders", before, after).orElse("");
    }

    private static AlterConfigs set(MetadataImage image, String key, String value) throws IOException {
        return StorageSetup.prepare(
                image,
                new AlterConfigs(new ConfigResource.AllNodes(), Map.of(key, value), List.of()),
                _ -> new TreeMap<>(),
                false);
    }

    @Test
    void aMissingPrerequisiteIsNamedWithItsCommand() {
        assertThat(refusal(cluster(10, URLS), Map.of(), APPEND)).isEmpty();

        assertThat(refusal(cluster(10, Map.of()), Map.of(), APPEND))
                .contains("set nodes storage.url=URL table.url=URL");
        assertThat(refusal(cluster(10, URLS), APPEND, Map.of("table.mode", "append")))
                .contains("also set remote.storage.enable=true");
    }

    @Test
    void compactionIsRefusedWhicheverComesFirst() {
        Map<String, String> both =
                Map.of("remote.storage.enable", "true", "table.mode", "append", "cleanup.policy", "compact,delete");
        assertThat(refusal(cluster(10, URLS), APPEND, both)).contains("cleanup.policy=compact");
        assertThat(refusal(cluster(10, URLS), Map.of("cleanup.policy", "compact"), both))
                .contains("cleanup.policy=compact");
    }

    @Test
    void theLatestRowsAllowCompactionButNoRetentionAndNeedTheNewLevel() {
        Map<String, String> latest =
                Map.of("remote.storage.enable", "true", "table.mode", "latest", "cleanup.policy", "compact");
        assertThat(refusal(cluster(11, URLS), Map.of(), latest)).isEmpty();
        assertThat(refusal(cluster(10, URLS), Map.of(), latest)).contains("table.mode=latest needs feature level 11");
        Map<String, String> expiring = new HashMap<>(latest);
        expiring.put("table.retention.ms", "1000");
        assertThat(refusal(cluster(11, URLS), latest, expiring)).contains("cannot be combined with table.retention.ms");
    }

    @Test
    void neitherUrlMayContainTheOther(@TempDir Path directory) throws IOException {
        MetadataImage image = cluster(10, URLS);
        assertThatThrownBy(() -> set(image, "table.url", "s3://bucket/log/tables?region=eu"))
                .hasMessageContaining("must not contain each other");
        assertThatThrownBy(() -> set(image, "storage.url", "s3://bucket"))
                .hasMessageContaining("must not contain each other");
        assertThatThrownBy(() -> set(image, "table.url", "thrift://metastore:9083"))
                .hasMessageContaining("external catalogs are not supported");

        assertThat(set(image, "table.url", directory + "/").set()).containsEntry("table.url", "file://" + directory);
        assertThat(directory.resolve(TableSetup.MARKER)).exists();
    }

    @Test
    void readersGetTheAddressesThatTheyKnow() {
        assertThat(StorageUrl.parse("azure://account/data/t").readerLocation())
                .isEqualTo("abfss://data@account.dfs.core.windows.net/t");
        assertThat(StorageUrl.parse("gs://bucket").readerLocation()).isEqualTo("gs://bucket");
        assertThat(StorageUrl.parse("s3://bucket/t?endpoint=http://host:1").readerSettings())
                .containsEntry("s3.endpoint", "http://host:1");
    }
}
