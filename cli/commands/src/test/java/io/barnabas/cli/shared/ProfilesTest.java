package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfilesTest {
    private static final ChosenCluster.Given NOTHING = new ChosenCluster.Given(null, null, null);

    @TempDir
    private Path directory;

    private Profiles profiles;
    private Profile prod;

    @BeforeEach
    void useProd() {
        profiles = new Profiles(directory.resolve("profiles"));
        prod = new Profile(
                "prod", "a:1,b:2", Optional.of(directory.resolve("my \\ login.properties")), Optional.of("id"));
        profiles.add(prod);
        profiles.use(prod);
    }

    @Test
    void theProfileInUseReplacesBothOptions() {
        assertThat(ChosenCluster.of(NOTHING, Map.of(), profiles))
                .isEqualTo(new ChosenCluster(Optional.of("a:1,b:2"), prod.clientConfig(), Optional.of(prod)));
    }

    @Test
    void itsLoginNeverGoesToAnotherAddress() {
        ChosenCluster other = new ChosenCluster(Optional.of("other:1"), Optional.empty(), Optional.empty());
        Map<String, String> variable = Map.of("BARNABAS_BOOTSTRAP", "other:1");

        assertThat(ChosenCluster.of(new ChosenCluster.Given("other:1", null, null), Map.of(), profiles))
                .isEqualTo(other);
        assertThat(ChosenCluster.of(NOTHING, variable, profiles)).isEqualTo(other);
        for (ChosenCluster.Given mixed : List.of(
                new ChosenCluster.Given("other:1", null, "prod"), new ChosenCluster.Given(null, directory, "prod"))) {
            assertThatThrownBy(() -> ChosenCluster.of(mixed, Map.of(), profiles))
                    .hasMessageContaining("cannot be combined");
        }
        assertThat(ChosenCluster.of(new ChosenCluster.Given(null, null, "prod"), variable, profiles)
                        .servers())
                .contains("a:1,b:2");
    }

    @Test
    void aMissingProfileIsAnErrorAndNotTheLocalCluster() throws IOException {
        assertThatThrownBy(() -> profiles.get("prd")).hasMessageContaining("did you mean prod?");
        assertThatThrownBy(() -> profiles.get("../prod")).hasMessageContaining("not a valid profile name");
        assertThatThrownBy(() -> profiles.add(prod)).hasMessageContaining("already exists");
        Files.delete(directory.resolve("profiles/prod.properties"));
        assertThatThrownBy(() -> ChosenCluster.of(NOTHING, Map.of(), profiles))
                .hasMessageContaining("no profile 'prod'");
    }
}
