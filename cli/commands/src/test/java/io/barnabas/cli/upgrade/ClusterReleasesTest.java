package io.barnabas.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.admin.report.NodeRelease;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterReleasesTest {

    private static final Optional<NodeRelease> OLD = Optional.of(new NodeRelease(Optional.empty(), 1));
    private static final Optional<NodeRelease> NEW = Optional.of(new NodeRelease(Optional.of("0.2.0"), 2));

    @Test
    void anUpgradeIsFinishedOnlyOnceAllNodesRunTheNewRelease() {
        assertThat(new ClusterReleases(1, Map.of(1, NEW, 2, OLD, 3, NEW)).obstacle())
                .hasValue("nodes [2] run an earlier release than others");
        assertThat(new ClusterReleases(1, Map.of(1, Optional.empty(), 2, OLD)).obstacle())
                .hasValue("nodes [1] do not answer");
        assertThat(new ClusterReleases(1, Map.of(1, NEW, 2, NEW)).obstacle()).isEmpty();
        assertThat(new ClusterReleases(1, Map.of(1, OLD, 2, OLD)).obstacle()).isEmpty();
    }

    @Test
    void onlyANodeThatDoesNotAnswerCanBeLost() {
        ClusterReleases releases = new ClusterReleases(1, Map.of(1, NEW, 2, OLD, 3, Optional.empty()));
        assertThat(releases.without(Set.of(2, 3)).obstacle()).hasValue("nodes [2] run an earlier release than others");
        assertThat(new ClusterReleases(1, Map.of(1, NEW, 3, Optional.empty()))
                        .without(Set.of(3))
                        .obstacle())
                .isEmpty();
        assertThatThrownBy(() -> releases.without(Set.of(4))).hasMessageContaining("--lost names node 4");
    }
}
