package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.common.config.DrainMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** Links between two clusters, which all tests share: each test has topics and a link of its own, and deletes the link. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class StandbyTest {

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(3);

    @TempDir
    Path directory;

    @Test
    void aLinkIsCheckedBeforeItIsCreatedOrChanged() throws Exception {
        SOURCE.create("checked-a", 2);
        SOURCE.create("checked-b", 1);
        SOURCE.create("checked-own", 1);
        STANDBY.create("checked-own", 1);
        Path login = addUser("checker", "first-Secret");
        String create = "link create checked --from " + SOURCE.secureAddress() + " --source-config ";

        assertThat(STANDBY.fail("link create checked --from " + STANDBY.bootstrap()))
                .contains("is this cluster itself");
        assertThat(STANDBY.fail(create + login(SOURCE.authority(), "checker", "wrong-Secret")))
                .contains("rejects the credentials", "password")
                .doesNotContain("wrong-Secret");
        assertThat(STANDBY.fail(create + login(STANDBY.authority(), "checker", "first-Secret")))
                .contains("cannot complete a TLS", "trust store");
        SOURCE.succeed("acl add checker describe topic:checked-*");
        assertThat(STANDBY.fail(create + login + " --topic checked-a")).contains("may not read checked-a");
        SOURCE.succeed("acl add checker all topic:checked-*");
        assertThat(STANDBY.fail(create + login + " --topic checkd-a")).contains("matches no topic", "checked-a");
        assertThat(STANDBY.fail(create + login)).contains("'checked-own' exists in this cluster");
        assertThat(STANDBY.succeed(create + login + " --topic ^checked-.$ --dry-run"))
                .contains("2 topics with 3 partitions: checked-a, checked-b", "nothing was changed");
        assertThat(STANDBY.succeed("link list")).doesNotContain("checked");

        assertThat(STANDBY.succeed(create + login + " --topic ^checked-.$")).contains("Created link checked");
        STANDBY.succeed("link pause checked");
        assertThat(STANDBY.succeed("link list")).contains("checked", "paused", "SASL_SSL SCRAM-SHA-512");
        STANDBY.succeed("link resume checked");
        assertThat(STANDBY.fail("link update checked --from " + SOURCE.bootstrap()))
                .contains("not sent to a new address");
        STANDBY.succeed("link update checked --source-config " + addUser("checker", "second-Secret"));
        assertThat(STANDBY.succeed("link delete checked")).contains("Deleted link checked");
        assertThat(STANDBY.fail("link pause checked")).contains("there is no link 'checked'");
    }

    @Test
    void thePasswordOfALinkNeverLeavesTheNodes() throws Exception {
        SOURCE.create("secret-a", 1);
        Path login = addUser("keeper", "hidden-Secret");
        SOURCE.succeed("acl add keeper all topic:secret-*");
        try (Disclosures disclosures = new Disclosures()) {
            STANDBY.succeed("link create secret --from " + SOURCE.secureAddress() + " --source-config " + login);
            STANDBY.fail("link update secret --source-config " + login(SOURCE.authority(), "keeper", "wrong-Secret"));

            Map<String, String> texts = disclosures.of(STANDBY, directory);

            assertThat(texts)
                    .allSatisfy((origin, text) -> assertThat(text).as(origin).doesNotContain("-Secret"));
            assertThat(List.of(texts.get("bundle"), texts.get("/api/v1/links")))
                    .allMatch(text -> text.contains(SOURCE.secureAddress()));
            assertThat(texts.get("log")).contains("link create secret", "link update secret, rejected");
        } finally {
            STANDBY.run("link delete secret");
        }
    }

    @Test
    void onlyItsLinkChangesAMirrorTopic() throws Exception {
        TopicPartition kept = new TopicPartition("owned-kept", 0);
        SOURCE.create(kept.topic(), 1);
        SOURCE.create("owned-dropped", 1);
        String from = " --from " + SOURCE.bootstrap();
        STANDBY.succeed("link create owned --topic ^owned-" + from);
        awaitMirrorTopics("owned", "owned-dropped", "owned-kept");

        assertThatThrownBy(() -> STANDBY.write(kept, 0, 1)).hasMessageContaining("mirror topic of link 'owned'");
        for (String refused : List.of(
                "config unset topic:owned-kept follows",
                "topic alter owned-kept --partitions 2",
                "partition trim owned-kept:0 --before end",
                "follow " + SOURCE.bootstrap() + " --topic owned-kept --finish",
                "link create second --topic owned-kept" + from)) {
            assertThat(STANDBY.fail(refused)).as(refused).contains("mirror topic of link 'owned'");
        }
        assertThat(Run.with(
                                "barnabas link pause --bootstrap-server " + STANDBY.bootstrap() + " own",
                                "completion",
                                "--names",
                                "bash",
                                "--timeout",
                                "1m")
                        .out()
                        .lines()
                        .map(String::strip))
                .containsExactly("ed");

        assertThat(STANDBY.succeed("link update owned --topic owned-kept"))
                .contains("stops mirroring 1 topic (owned-dropped)");
        STANDBY.succeed("config unset topic:owned-dropped follows");
        STANDBY.write(new TopicPartition("owned-dropped", 0), 0, 1);

        assertThat(STANDBY.succeed("link delete owned")).contains("owned-kept", "stay read-only");
        STANDBY.succeed("link create owned-again --topic owned-kept" + from);
        awaitMirrorTopics("owned-again", "owned-kept");
        STANDBY.succeed("link delete owned-again");
    }

    private static void awaitMirrorTopics(String link, String... topics) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(AdminApiClient.ask(
                                        new ClusterClient(STANDBY.bootstrap()),
                                        AdminApis.LINK_DESCRIBE,
                                        LinkRequest.of(link))
                                .topics())
                        .extracting(LinkView.Topic::name)
                        .contains(topics));
    }

    @Test
    void topicsGroupsSchemasAndAccessFollowTheSource() throws Exception {
        SynchronizationSteps steps = new SynchronizationSteps(SOURCE, STANDBY, directory);
        Path login = addUser("syncer", SynchronizationSteps.PASSWORD);
        addUser("sync-anna", SynchronizationSteps.PASSWORD);
        addUser(SynchronizationSteps.AUTHOR, SynchronizationSteps.PASSWORD);
        try {
            steps.fillSource();
            STANDBY.succeed("link create sync --from " + SOURCE.secureAddress() + " --source-config " + login
                    + " --topic ^sync-");
            steps.checkFirstRound();
            steps.checkProtectedSchemas();
            steps.checkChanges();
            steps.checkMissingRights();
            steps.checkFailoverAndWayBack();
        } finally {
            steps.cleanUp();
        }
    }

    @Test
    void gapsAndReplacedTopicsAreReportedWhileOtherPartitionsGoOn() throws Exception {
        TopicPartition expiring = new TopicPartition("fetched-expiring", 0);
        TopicPartition large = new TopicPartition("fetched-expiring", 1);
        TopicPartition replaced = new TopicPartition("fetched-replaced", 0);
        SOURCE.create(expiring.topic(), 2);
        SOURCE.create(replaced.topic(), 1);
        SOURCE.write(expiring, 0, 10);
        SOURCE.write(large, 0, 500);
        SOURCE.write(replaced, 0, 2);
        AlterConfigOp lower = new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000"), AlterConfigOp.OpType.SET);
        SOURCE.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, large.topic()), List.of(lower)))
                .all()
                .get();
        STANDBY.succeed("link create fetched --from " + SOURCE.bootstrap() + " --topic ^fetched-");
        List.of(expiring, large, replaced).forEach(StandbyTest::awaitSameRecords);

        STANDBY.succeed("link pause fetched");
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            // Each node stops when it has applied the pause.
            return Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().startsWith("link-fetched-"));
        });
        SOURCE.write(expiring, 10, 30);
        SOURCE.admin()
                .deleteRecords(Map.of(expiring, RecordsToDelete.beforeOffset(25)))
                .all()
                .get();
        SOURCE.admin().deleteTopics(List.of(replaced.topic())).all().get();
        SOURCE.create(replaced.topic(), 1);
        SOURCE.write(replaced, 10, 15);
        STANDBY.succeed("link resume fetched");

        awaitSameRecords(expiring);
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(
                                STANDBY.run("link status fetched --output json").out())
                        .contains("offsets 10 to 24 of fetched-expiring:0", "deleted and recreated these topics")
                        .doesNotContain("created it again"));
        assertThat(STANDBY.read(replaced)).containsExactly("0=0", "1=1");
        STANDBY.succeed("link clear-gaps fetched");
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(
                                STANDBY.run("link status fetched --output json").out())
                        .contains("fetched-expiring")
                        .doesNotContain("offsets 10 to 24"));
        STANDBY.succeed("link delete fetched --yes");
    }

    @Test
    void groupsGetNoOffsetsOfAnotherHistory() throws Exception {
        TopicPartition diverged = new TopicPartition("history-diverged", 0);
        TopicPartition closed = new TopicPartition("history-closed", 0);
        for (TopicPartition partition : List.of(diverged, closed)) {
            SOURCE.create(partition.topic(), 1);
            SOURCE.write(partition, 0, 10);
        }
        STANDBY.create(diverged.topic(), 1);
        STANDBY.write(diverged, 100, 105);
        setFollows(STANDBY, diverged, clusterId(SOURCE));
        // An earlier link was drained, and its topic was then deleted on the standby.
        setFollows(
                SOURCE,
                closed,
                new DrainMark(clusterId(STANDBY), UUID.randomUUID().toString()).toString());
        SynchronizationSteps.commit(SOURCE, "history", Map.of(diverged, 3L, closed, 7L));

        STANDBY.succeed("link create history --from " + SOURCE.bootstrap() + " --topic ^history-");
        try {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(SynchronizationSteps.offsets(STANDBY, "history")).isEqualTo(Map.of(closed, 7L));
                assertThat(STANDBY.run("link status history").out()).contains("has diverged");
            });
        } finally {
            STANDBY.run("link delete history --yes");
        }
    }

    private static String clusterId(ClusterFixture cluster) throws Exception {
        return cluster.admin().describeCluster().clusterId().get();
    }

    private static void setFollows(ClusterFixture cluster, TopicPartition partition, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry("follows", value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()), List.of(set)))
                .all()
                .get();
    }

    private static void awaitSameRecords(TopicPartition partition) {
        List<String> original = SOURCE.read(partition);
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(STANDBY.read(partition)).isEqualTo(original));
    }

    /** Gives a user of the source a password, and returns the file for {@code --source-config}. */
    private Path addUser(String user, String password) throws Exception {
        SOURCE.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
                .all()
                .get();
        return login(SOURCE.authority(), user, password);
    }

    private Path login(Path authority, String user, String password) throws IOException {
        return Files.writeString(
                Files.createTempFile(directory, user, ".properties"),
                ClientSettings.of(SOURCE.secureAddress(), authority, user, password));
    }
}
