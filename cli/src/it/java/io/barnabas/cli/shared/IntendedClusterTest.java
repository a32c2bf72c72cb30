package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Commands reach the cluster that the user meant, with the login file of any application. */
@Tag("cluster")
class IntendedClusterTest {

    @RegisterExtension
    static final ClusterFixture OWN = ClusterFixture.ofOneNode();

    @RegisterExtension
    static final ClusterFixture OTHER = ClusterFixture.ofOneNode();

    private static final String RECORD = "run 'barnabas status'";

    private final Profiles profiles = new Profiles();
    private final String name = "test-" + UUID.randomUUID();
    private final String profile = " --profile " + name;

    @TempDir
    Path directory;

    @BeforeEach
    void addProfile() {
        succeed("profile add " + name + " --bootstrap-server " + OWN.bootstrap());
    }

    @AfterEach
    void removeProfile() {
        profiles.remove(name);
    }

    private static Run run(String line) {
        return Run.with(RECORD, line.split(" "));
    }

    private static String succeed(String line) {
        Run run = run(line);
        assertThat(run.exit()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    private void pointProfileAt(String servers, Optional<Path> login) {
        profiles.replace(new Profile(name, servers, login, profiles.get(name).clusterId()));
    }

    @Test
    void anotherClusterIsRefusedUntilTheAdviceIsFollowed() throws IOException {
        succeed("topic create precious -p 1 --bootstrap-server " + OTHER.bootstrap());
        pointProfileAt(
                OTHER.bootstrap(),
                Optional.of(Files.writeString(directory.resolve("login"), "schema.registry.url=" + OTHER.bootstrap())));

        for (String line : List.of(
                "topic delete precious",
                "produce precious",
                "consume precious --group g",
                "take precious --group q",
                "schema config --mode READONLY",
                "link pause a",
                "events",
                "status")) {
            Run refused = run(line + profile);
            assertThat(refused.exit()).as(line).isEqualTo(1);
            assertThat(refused.err()).as(line).contains(name + " is for cluster");
        }

        succeed(run("status" + profile).err().replaceAll("(?s).*'barnabas ([^']+)'.*", "$1"));
        assertThat(succeed("topic list" + profile)).contains("precious");
    }

    @Test
    void anAddressThatAnotherClusterHasTakenIsLeftOut() {
        pointProfileAt(OTHER.bootstrap() + "," + OWN.bootstrap(), Optional.empty());

        assertThat(CommandLine.populateCommand(new ClusterClient(), "--profile", name)
                        .bootstrapNodes())
                .extracting(node -> node.host() + ":" + node.port())
                .containsExactly(OWN.bootstrap());
    }

    @Test
    void adviceHasTheProfileButRecordsAndNamesStayAsTheyAre() {
        // As release 0.3.0 has written it.
        profiles.replace(new Profile(name, OWN.bootstrap(), Optional.empty(), Optional.empty()));
        succeed("produce notes" + profile);

        assertThat(run("status --production" + profile).out()).contains("storage.url=URL" + profile + "'");
        assertThat(run("node describe 9" + profile).err()).contains("'barnabas node list" + profile + "'");
        for (String line :
                List.of("tail notes --from beginning --max 1", "topic consume notes --from beginning --max 1")) {
            assertThat(succeed(line + profile)).contains(RECORD);
        }
        assertThat(Run.of("group", "describe", "barnabas status", "--profile", name)
                        .err())
                .contains("barnabas status")
                .doesNotContain(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "session.timeout.ms=45000 heartbeat.interval.ms=3000 group.id=app group.instance.id=app transactional.id=app enable.auto.commit=true auto.offset.reset=latest isolation.level=read_committed acks=0 retries=0 key.serializer=a.B value.deserializer=a.B interceptor.classes=a.B metric.reporters=a.B partitioner.class=a.B share.acknowledgement.mode=implicit share.acquire.mode=record_limit",
                "security.protocol=plaintext group.protocol=consumer group.remote.assignor=uniform auto.offset.reset=smallest partition.assignment.strategy=range,roundrobin linger.ms=0.5 delivery.timeout.ms=5000 max.in.flight.requests.per.connection=1000000 connections.max.idle.ms=0"
            })
    void theFileOfAnApplicationSuitsEveryClient(String settings) throws IOException {
        pointProfileAt(
                OWN.bootstrap(), Optional.of(Files.writeString(directory.resolve("app"), settings.replace(' ', '\n'))));
        succeed("produce " + name + profile);
        succeed("config set group:q" + name + " share.auto.offset.reset=earliest" + profile);

        for (String line : List.of(
                "tail @ --from beginning",
                "take @ --group q@",
                "consume @ --group a@ --protocol consumer",
                "consume @ --group b@ --protocol classic")) {
            assertThat(succeed(line.replace("@", name) + " --max 1" + profile)).contains(RECORD);
        }
        assertThat(succeed("group list" + profile) + succeed("transaction list" + profile))
                .doesNotContain("app");
    }
}
