package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.MetadataCommand.AlterConfigs;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.StoreToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 is asked to set {@code storage.url}, and nodes 2 and 3 may have other directories at that path. */
class SharedStoreCheckTest {

    @TempDir
    Path mount;

    @TempDir
    Path elsewhere;

    private Path root() {
        return mount.resolve("backups/barnabas");
    }

    private AlterConfigs setUrl(SharedStoreCheck.Nodes others, boolean validateOnly) throws IOException {
        return StorageSetup.prepare(
                MetadataImage.EMPTY.withFeatureLevel(FeatureLevels.NEWEST),
                new AlterConfigs(new ConfigResource.AllNodes(), Map.of("storage.url", root().toString()), List.of()),
                others,
                validateOnly);
    }

    private static SharedStoreCheck.Nodes seeing(Path second, Path third) {
        return token -> new TreeMap<>(Map.of(2, find(token, 2, second), 3, find(token, 3, third)));
    }

    private static CompletableFuture<Boolean> find(StoreToken token, int node, Path directory) {
        return CompletableFuture.supplyAsync(
                () -> SharedStoreCheck.find(new StoreToken(directory.toString(), token.id()), node));
    }

    @Test
    void aSharedDirectoryIsAcceptedAndHoldsOnlyTheClustersDirectory() throws IOException {
        String id = setUrl(seeing(root(), root()), false).set().get(StorageLayout.ID);

        assertThat(root().toFile().list()).containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalNamesEachNodeWithItsCauseAndLeavesNothingBehind(boolean validateOnly) {
        assertThatThrownBy(() -> setUrl(seeing(elsewhere.resolve("absent"), elsewhere), validateOnly))
                .hasMessageContainingAll("node 2 cannot read it", "is it mounted?", "node 3 does not find");

        assertThat(mount).isEmptyDirectory();
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void aCopyOfAnEarlierAttemptsObjectDoesNotPass() throws IOException {
        Files.createDirectories(root());
        setUrl(
                token -> {
                    for (String name : root().toFile().list()) {
                        assertThat(root().resolve(name)
                                        .toFile()
                                        .renameTo(elsewhere.resolve(name).toFile()))
                                .isTrue();
                    }
                    return seeing(elsewhere, elsewhere).ask(token);
                },
                true);

        assertThatThrownBy(() -> setUrl(seeing(root(), elsewhere), false))
                .hasMessageContaining("node 3 does not find")
                .hasMessageNotContaining("node 2");
        assertThat(root()).isEmptyDirectory();
    }

    @Test
    void aNodeThatCannotBeAskedDoesNotCountAsSeeingTheStore() {
        AdminException silent = AdminException.unavailable("node 2 does not respond");

        assertThatThrownBy(() -> setUrl(_ -> new TreeMap<>(Map.of(2, CompletableFuture.failedFuture(silent))), false))
                .hasMessageEndingWith("but node 2 does not respond");
    }
}
