package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterCertificatesTest {

    private static NodeCertificates node(int id, String issuer, String... trusted) {
        return new NodeCertificates(id, List.of(trusted), List.of(issuer), true, List.of());
    }

    private static ClusterCertificates cluster(NodeCertificates... nodes) {
        return new ClusterCertificates(List.of(nodes), List.of());
    }

    @Test
    void noOrderOfAllowedStepsCutsOffANode() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        NodeCertificates[] nodes = {node(0, "a", "a"), node(1, "a", "a"), node(2, "a", "a")};
        Set<String> soleCas = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            int id = random.nextInt(3);
            String issuer = random.nextBoolean() ? "a" : "b";
            NodeCertificates next = random.nextBoolean() ? node(id, issuer, issuer) : node(id, issuer, "a", "b");
            List<Integer> silent = random.nextInt(4) == 0 ? List.of(random.nextInt(3)) : List.of();
            if (new ClusterCertificates(cluster(nodes).without(silent).nodes(), silent)
                    .obstacles(next)
                    .isEmpty()) {
                nodes[id] = next;
                assertThat(nodes)
                        .allMatch(one ->
                                one.trusted().contains(issuer) && next.trusted().containsAll(one.issuers()));
                boolean isFinished =
                        Stream.of(nodes).allMatch(one -> one.trusted().size() == 1);
                assertThat(cluster(nodes).findings().isEmpty()).isEqualTo(isFinished);
                if (isFinished) {
                    soleCas.add(issuer);
                }
            }
        }
        assertThat(soleCas).containsOnly("a", "b");
    }

    @Test
    void aNodeThatHasNotLoadedItsFilesIsAnObstacle() {
        ClusterCertificates cluster =
                cluster(new NodeCertificates(2, List.of("a", "b"), List.of("b"), false, List.of()));

        assertThat(cluster.obstacles(node(1, "b", "b"))).containsExactly("node 2 has not loaded its certificate files");
        assertThat(cluster.without(List.of(2)).obstacles(node(1, "b", "b"))).isEmpty();
    }

    @Test
    void aRenewalIgnoresSilentNodesButBringsBackNoCa() {
        ClusterCertificates cluster =
                new ClusterCertificates(List.of(node(1, "b", "b"), node(2, "b", "b")), List.of(3));

        assertThat(cluster.obstaclesToRenewal(node(1, "b", "b"))).isEmpty();
        assertThat(cluster.obstaclesToRenewal(node(1, "b", "a", "b")))
                .containsExactly("the token has a, which no node trusts");
    }

    @Test
    void onlyANodeThatIsCutOffTakesAnUnknownCa() {
        NodeCertificates alone = node(1, "b", "b");

        assertThat(cluster(alone).obstaclesToRenewal(node(1, "a", "a")))
                .containsExactly("the token has a, which no node trusts");
        assertThat(new ClusterCertificates(List.of(alone), List.of(2)).obstaclesToRenewal(node(1, "a", "a")))
                .isEmpty();
    }

    @Test
    void nodesWithTheSameComplaintShareAWarning() {
        List<String> selfSigned = List.of("one", "two");

        assertThat(cluster(
                                new NodeCertificates(1, selfSigned, List.of(), true, List.of("it expires")),
                                new NodeCertificates(2, selfSigned, List.of(), true, List.of("it expires")))
                        .findings())
                .singleElement()
                .returns(Severity.WARNING, Finding::severity)
                .returns("On node 1, node 2, it expires.", Finding::text);
    }
}
