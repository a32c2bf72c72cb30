package io.barnabas.chaos.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.tls.Authority;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Helm chart, linted and rendered without a cluster. {@code .ci/containers/rollout} runs its pods. */
@Tag("cluster")
class HelmChartTest {

    private static final String NODES = "b-barnabas-nodes.shop.svc.cluster.local";
    private static final String OWN_SERIES = "{namespace=\"shop\",service=\"b-barnabas-nodes\"";

    @TempDir
    private static Path directory;

    private static Release plain;

    @BeforeAll
    static void renderDefaults() throws IOException {
        plain = render("{}");
    }

    private static Release render(String values) throws IOException {
        return Release.of(directory, values, List.of());
    }

    @Test
    void lintFindsNothing() {
        LintResult result = new Helm(Release.CHART).lint().strict().call();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @Test
    void theChartAndItsImageHaveTheVersionOfTheProject() throws IOException {
        Map<String, Object> chart = new Yaml().load(Files.readString(Release.CHART.resolve("Chart.yaml")));

        assertThat(Files.readString(Path.of("../pom.xml")))
                .as("version and appVersion of conf/helm/barnabas/Chart.yaml follow the revision")
                .contains("<revision>" + chart.get("version") + "</revision>");
        assertThat(plain.pod().getContainers().getFirst().getImage()).isEqualTo("barnabas:" + chart.get("version"));
    }

    @Test
    void threeNodesWithDisksStartTogetherOnDifferentHosts() throws IOException {
        StatefulSetSpec nodes = plain.nodes().getSpec();
        Map<String, String> labels = nodes.getTemplate().getMetadata().getLabels();

        assertThat(nodes.getReplicas()).isEqualTo(3);
        assertThat(nodes.getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(nodes.getVolumeClaimTemplates()).hasSize(1);
        assertThat(plain.get(Service.class, "-nodes").getSpec().getPublishNotReadyAddresses())
                .isTrue();
        assertThat(plain.pod().getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
                .singleElement()
                .satisfies(term ->
                        assertThat(term.getLabelSelector().getMatchLabels()).isEqualTo(labels));
        assertThat(plain.settings())
                .containsEntry("default.replication.factor.auto", "true")
                .containsEntry(
                        "quorum.voters",
                        "0@b-barnabas-0.N:9192,1@b-barnabas-1.N:9192,2@b-barnabas-2.N:9192".replace("N", NODES));
        assertThat(NodeKeys.all().keySet()).containsAll(plain.settings().stringPropertyNames());
    }

    @Test
    void nodesAreStoppedOneAtATimeByTheirHealth() {
        Container node = plain.pod().getContainers().getFirst();
        var budget = plain.get(PodDisruptionBudget.class, "").getSpec();
        Map<String, String> ofJob = plain.get(Job.class, "-check-removal")
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getLabels();

        assertThat(List.of(node.getStartupProbe(), node.getLivenessProbe(), node.getReadinessProbe()))
                .extracting(probe ->
                        probe.getHttpGet().getScheme() + probe.getHttpGet().getPath())
                .containsExactly("HTTPS/health/live", "HTTPS/health/live", "HTTPS/health/ready");
        assertThat(budget.getMaxUnavailable().getIntVal()).isEqualTo(1);
        assertThat(budget.getSelector()).isEqualTo(plain.nodes().getSpec().getSelector());
        assertThat(ofJob.entrySet()
                        .containsAll(budget.getSelector().getMatchLabels().entrySet()))
                .as("the job's pod counts as a node")
                .isFalse();
    }

    @Test
    void allPodsAreRestricted() {
        for (PodSpec pod : List.of(
                plain.pod(),
                plain.get(Job.class, "-check-removal").getSpec().getTemplate().getSpec())) {
            assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
            assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
            assertThat(pod.getAutomountServiceAccountToken()).isFalse();
            assertThat(pod.getEnableServiceLinks()).isFalse();
            assertThat(Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
                    .extracting(Container::getSecurityContext)
                    .allSatisfy(context -> {
                        assertThat(context.getAllowPrivilegeEscalation()).isFalse();
                        assertThat(context.getReadOnlyRootFilesystem()).isTrue();
                        assertThat(context.getCapabilities().getDrop()).containsExactly("ALL");
                    });
        }
        assertThat(plain.pod().getContainers().getFirst().getVolumeMounts())
                .extracting(VolumeMount::getName)
                .contains("tmp")
                .doesNotContain("secrets");
    }

    @Test
    void theManualsValuesForOpenShiftLeaveAllIdsToIt() throws IOException {
        String values = "podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}";
        assertThat(Files.readString(Path.of("../docs/operate/kubernetes.md"))).contains(values);

        Release release = render(values);

        for (PodSpec pod : List.of(
                release.pod(),
                release.get(Job.class, "-check-removal").getSpec().getTemplate().getSpec())) {
            assertThat(pod.getSecurityContext())
                    .extracting("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")
                    .containsExactly(null, null, null, true);
        }
    }

    @Test
    void credentialsAreRandomKeptAndFitForClients() throws IOException {
        Properties client = Release.properties(plain.secret("-client", "client.properties"));

        assertThat(plain.secret("-passwords", "admin"))
                .hasSize(32)
                .isNotIn(plain.secret("-passwords", "metrics"), render("{}").secret("-passwords", "admin"));
        assertThat(List.of("-authority", "-passwords"))
                .allSatisfy(name -> assertThat(
                                plain.get(Secret.class, name).getMetadata().getAnnotations())
                        .containsEntry("helm.sh/resource-policy", "keep"));
        assertThat(client.getProperty("sasl.jaas.config"))
                .endsWith("password=\"" + plain.secret("-passwords", "admin") + "\";");
        assertThat(client.getProperty("ssl.truststore.certificates"))
                .isEqualTo(plain.secret("-authority", "tls.crt").strip());
    }

    @Test
    void certificatesOfNodesNameTheKeyOfHelmsAuthority() throws Exception {
        Authority authority = Authority.read(
                Files.writeString(directory.resolve("tls.crt"), plain.secret("-authority", "tls.crt")),
                Files.writeString(directory.resolve("tls.key"), plain.secret("-authority", "tls.key")));
        X509Certificate issuer = certificate(plain.secret("-client", "ca.crt"));

        X509Certificate node = certificate(
                authority.issue("node-0", List.of(NODES), Duration.ofDays(1)).chain());

        node.verify(issuer.getPublicKey());
        // Both are the 20 bytes of the identifier after different headers.
        assertThat(HexFormat.of().formatHex(node.getExtensionValue("2.5.29.35")))
                .endsWith(HexFormat.of().formatHex(issuer.getExtensionValue("2.5.29.14"), 4, 24));
    }

    @Test
    void theAuthorityIsReplacedInThreeUpgradesOfWhichNoneCanBeSkipped() throws IOException {
        String trust = "security: {additionalAuthority: next}";
        String issue = "security: {existingAuthority: next, additionalAuthority: b-barnabas-authority}";
        String finish = "security: {existingAuthority: next}";

        Release trusting = upgrade(trust, plain, plain, plain);
        assertThatThrownBy(() -> upgrade(issue, plain, trusting, trusting))
                .hasMessageContaining("cut off the pod b-barnabas-0");
        Release issuing = upgrade(issue, trusting, trusting, trusting);
        assertThatThrownBy(() -> upgrade(finish, issuing, trusting, issuing))
                .hasMessageContaining("cut off the pod b-barnabas-1");
        Release finished = upgrade(finish, issuing, issuing, issuing);

        assertThat(List.of(trusting, issuing))
                .allSatisfy(release -> assertThat(release.secret("-client", "ca.crt"))
                        .contains("the next CA", plain.secret("-client", "ca.crt")));
        assertThat(finished.secret("-client", "ca.crt")).isEqualTo("the next CA");
        assertThatThrownBy(() -> upgrade("security: {additionalAuthority: typo}"))
                .hasMessageContaining("no such Secret");
    }

    /** Upgrades a cluster that has a Secret {@code next}, and a pod of each given release. */
    private static Release upgrade(String values, Release... pods) throws IOException {
        List<HasMetadata> present = new ArrayList<>(plain.objects());
        present.add(new SecretBuilder()
                .withMetadata(named("next"))
                .addToData(
                        "tls.crt", Base64.getEncoder().encodeToString("the next CA".getBytes(StandardCharsets.UTF_8)))
                .build());
        for (int node = 0; node < pods.length; node++) {
            present.add(new PodBuilder()
                    .withMetadata(named("b-barnabas-" + node))
                    .withSpec(pods[node].pod())
                    .build());
        }
        return Release.of(directory, values, present);
    }

    private static ObjectMeta named(String name) {
        return new ObjectMetaBuilder().withNamespace("shop").withName(name).build();
    }

    private static X509Certificate certificate(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void withSecretsOfTheUserEachRenderingIsTheSame() throws IOException {
        String values = "security: {existingAuthority: ca, existingPasswords: logins}";

        Release release = render(values);

        assertThat(release).isEqualTo(render(values));
        assertThat(release.all(Secret.class)).isEmpty();
        assertThat(release.pod().getVolumes().getLast().getProjected().getSources())
                .extracting(source -> source.getSecret().getName())
                .containsExactly("ca", "logins");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                            | {replicas: 5}
            {external: {type: NodePort}}                  | {replicas: 4, external: {type: NodePort}}
            {external: {type: LoadBalancer, hosts: [a, b, c]}} | {replicas: 4, external: {type: LoadBalancer, hosts: [a, b, c, d]}}
            {replicas: 1}                                 | {replicas: 3, voters: 1}
            """)
    void moreNodesRestartNone(String before, String after) throws IOException {
        assertThat(render(after).nodes().getSpec().getTemplate())
                .isEqualTo(render(before).nodes().getSpec().getTemplate());
    }

    @Test
    void anUpgradeKeepsTheCredentialsAndTheFirstVoters() throws IOException {
        Release single = render("replicas: 1");

        Release grown = Release.of(directory, "replicas: 3", single.objects());

        assertThat(grown.all(Secret.class)).hasSize(3).isEqualTo(single.all(Secret.class));
        assertThat(grown.nodes().getSpec().getTemplate())
                .isEqualTo(single.nodes().getSpec().getTemplate());
        assertThat(grown.settings().getProperty("quorum.voters").split(","))
                .as("with an empty volume node 0 must ask the others, and not found a cluster")
                .hasSize(3);
    }

    @Test
    void fewerNodesThanFirstVotersRestartNone() throws IOException {
        Release shrunk = Release.of(directory, "replicas: 2", plain.objects());

        assertThat(shrunk.nodes().getSpec().getReplicas()).isEqualTo(2);
        assertThat(shrunk.nodes().getSpec().getTemplate())
                .isEqualTo(plain.nodes().getSpec().getTemplate());
        assertThat(shrunk.settings()).isEqualTo(plain.settings());
    }

    @Test
    void oneOpenNodeServesForDevelopment() throws IOException {
        Release release = render("{replicas: 1, security: {enabled: false}}");

        assertThat(release.settings())
                .containsEntry("quorum.voters", "0@b-barnabas-0." + NODES + ":9192")
                .containsEntry("insecure.listeners", "true");
        assertThat(release.all(Secret.class)).isEmpty();
        assertThat(release.pod()
                        .getContainers()
                        .getFirst()
                        .getReadinessProbe()
                        .getHttpGet()
                        .getScheme())
                .isEqualTo("HTTP");
    }

    @Test
    void settingsArriveAsTheyWereWrittenAndRestartTheNodes() throws IOException {
        Release release = render("""
                settings:
                  log.retention.ms: 604800000
                  log.cleaner.min.cleanable.ratio: 0.25
                  auto.create.topics.enable: false
                  ssl.principal.mapping.rules: 'RULE:^CN=(\\w+),O=Bücher$/$1/'
                  super.users: User:anna
                env: [{name: AWS_REGION, value: eu}]
                envFrom: [{secretRef: {name: bucket}}]
                serviceAccount: {annotations: {role: writer}}
                spreadOverHosts: preferred
                tolerations: [{key: logs, operator: Exists}]
                image: {pullSecrets: [registry]}
                """);

        assertThat(release.settings())
                .containsEntry("log.retention.ms", "604800000")
                .containsEntry("log.cleaner.min.cleanable.ratio", "0.25")
                .containsEntry("auto.create.topics.enable", "false")
                .containsEntry("ssl.principal.mapping.rules", "RULE:^CN=(\\w+),O=Bücher$/$1/")
                .containsEntry("super.users", "User:admin;User:anna");
        assertThat(release.nodes().getSpec().getTemplate().getMetadata())
                .isNotEqualTo(plain.nodes().getSpec().getTemplate().getMetadata());
        assertThat(release.pod().getContainers().getFirst().getEnv()).contains(new EnvVar("AWS_REGION", "eu", null));
        assertThat(release.get(ServiceAccount.class, "").getMetadata().getAnnotations())
                .containsEntry("role", "writer");
    }

    @Test
    void eachNodeHasAnAddressForClientsOutside() throws IOException {
        Release ports = render("external: {type: NodePort}");
        Release balancers = render(
                "external: {type: LoadBalancer, host: 'k{node}.example', annotations: {dns: 'k{node}.example'}}");

        assertThat(ports.all(Service.class))
                .filteredOn(service -> "NodePort".equals(service.getSpec().getType()))
                .extracting(
                        service -> service.getSpec().getSelector().get("statefulset.kubernetes.io/pod-name"),
                        service -> service.getSpec().getPorts().getFirst().getNodePort())
                .containsExactly(
                        tuple("b-barnabas-0", 30092), tuple("b-barnabas-1", 30093), tuple("b-barnabas-2", 30094));
        assertThat(balancers.notes()).contains("k0.example:9094", "k2.example:9094");
        assertThat(balancers.get(Service.class, "-2-external").getMetadata().getAnnotations())
                .containsEntry("dns", "k2.example");
        assertThat(balancers.pod().getInitContainers().getFirst().getEnv())
                .contains(
                        new EnvVar("EXTERNAL_HOST", "k{node}.example", null),
                        new EnvVar("EXTERNAL_PORT", "9094", null));
    }

    @Test
    void monitoringIsThatOfConfRestrictedToTheRelease() throws IOException {
        Release release = render(
                "monitoring: {serviceMonitor: {enabled: true}, alerts: {enabled: true}, dashboard: {enabled: true}}");
        JsonMapper json = JsonMapper.shared();
        GenericKubernetesResource monitor = release.custom("ServiceMonitor");

        assertThat(monitor.<String>get("spec", "endpoints", 0, "basicAuth", "password", "key"))
                .isEqualTo("metrics");
        assertThat(release.secret("-metrics", "username")).isEqualTo("metrics");
        assertRestricted(
                json.valueToTree(release.custom("PrometheusRule").get("spec")),
                json.valueToTree(new Yaml().load(Files.readString(Path.of("../conf/monitoring/alerts.yml")))));
        assertRestricted(
                json.readTree(
                        release.get(ConfigMap.class, "-dashboard").getData().get("shop-b-barnabas.json")),
                json.readTree(Path.of("../conf/monitoring/dashboard.json")));
    }

    private static void assertRestricted(JsonNode rendered, JsonNode source) {
        assertThat(rendered.findValuesAsString("expr"))
                .isNotEmpty()
                .allSatisfy(query -> assertThat(query).contains(OWN_SERIES))
                .map(query -> query.replace(OWN_SERIES + "}", "").replace(OWN_SERIES + ",", "{"))
                .isEqualTo(source.findValuesAsString("expr"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replica: 3                                         | replica
            replicas: 0                                        | replicas
            voters: 2                                          | voters
            voters: 5                                          | less than the 5 voters
            security: {enable: false}                          | enable
            persistence: {size: 20GB}                          | size
            resources: {limits: {memory: 512m}}                | memory
            resources: null                                    | set heap
            heap: 2Gi                                          | heap
            external: {type: Ingress}                          | type
            external: {host: k.example}                        | need external.type
            external: {type: LoadBalancer, host: k.example}    | needs {node}
            settings: {node.id: 7}                             | settings has node.id
            settings: {ssl.client.auth: required}              | probes present no client certificate
            settings: {log: {flush: sync}}                     | settings
            """)
    void nonsenseIsRefused(String values, String named) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(named);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tolerations: [{kye: logs}]      | kye
            tolerations: [{value: 7}]       | Integer
            """)
    void thisTestReadsStrictly(String values, String named) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(named);
    }
}
