package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.claim.ClaimRules;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.metadata.rules.claim.StoredJson;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of a one-node cluster that share a store. */
class OwnershipTest {

    private static final String MANIFEST = "topics/t/id.0/0/manifest";
    private static final String SEGMENT = "topics/t/id.0/0/segment";

    private LossyStore bucket = new LossyStore();
    private long nowNs;

    /** A process with its own copy of the metadata. */
    private final class Cluster {
        final FakeQuorum quorum = new FakeQuorum();
        final Ownership ownership;
        final ClaimRenewal renewal;
        final ObjectStore store;

        Cluster(String claim, long index) {
            this(claim, index, "h:2");
        }

        Cluster(String claim, long index, String address) {
            UUID incarnation = UUID.randomUUID();
            quorum.apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.PREVIOUS));
            quorum.apply(new MetadataCommand.AlterConfigs(
                    new ConfigResource.AllNodes(), Map.of(StorageLayout.ID, "id"), List.of()));
            do {
                quorum.apply(new MetadataCommand.ReplaceStorageClaim("", claim));
            } while (quorum.image().index() < index);
            quorum.apply(new MetadataCommand.RegisterNode(
                    "c",
                    1,
                    incarnation,
                    List.of(new Endpoint("PLAINTEXT", "h", 1)),
                    address,
                    "h:3",
                    Optional.empty(),
                    new UUID(0, 0)));
            ownership = new Ownership(
                    new ClusterStorage.Member(quorum, 1, incarnation, () -> 5),
                    StorageUrl.parse("file:///unused"),
                    "id",
                    bucket);
            renewal = new ClaimRenewal(ownership, () -> nowNs);
            store = new OwnedStore(ownership);
        }

        Cluster copy() {
            return copyAt("h:2");
        }

        Cluster copyAt(String address) {
            return new Cluster(textOf(quorum.image()), quorum.image().index(), address);
        }

        Cluster tick() throws IOException {
            return tickAfter(Duration.ofSeconds(15));
        }

        /** Reads the store each second, as a cluster does while it watches a record. */
        Cluster watch(int seconds) throws IOException {
            for (int i = 0; i < seconds; i++) {
                tickAfter(Duration.ofSeconds(1));
            }
            return this;
        }

        Cluster tickAfter(Duration pause) throws IOException {
            nowNs += pause.toNanos();
            renewal.tick();
            new ClaimWork(ownership, Duration.ZERO).tick();
            return this;
        }

        StorageClaim claim() {
            return StorageLayout.claim(quorum.image());
        }

        boolean owns() throws IOException {
            return claim().state() == State.OWNER
                    && ownership.isConfirmed()
                    && claim().standing(owner()) != Renewals.Standing.FOREIGN;
        }

        void upload(String text) throws IOException {
            store.put(SEGMENT + text, ObjectStore.Content.of(Utils.utf8(text)));
            StoredContent.overwrite(store, MANIFEST, new ObjectStore.Versioned(ByteBuffer.wrap(Utils.utf8(text)), ""));
        }

        void takeBack() throws IOException {
            assertThat(claim().undoable(owner())).isNotEmpty();
            ownership.commit(claim(), claim().taking(claim().undoable(owner()), false));
            tick();
        }
    }

    private Cluster founded() throws IOException {
        Cluster cluster = new Cluster("", 0).tick();
        cluster.upload("a");
        return cluster;
    }

    private OwnerRecord owner() throws IOException {
        return Ownership.Found.in(bucket, MetadataImage.EMPTY).owner();
    }

    private Map<String, String> objectsIn(String directory) {
        return bucket.texts.entrySet().stream()
                .filter(object -> object.getKey().startsWith(directory))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Test
    void anObjectionDoesNotNameTheOriginalsNodesThatTheCloneStillLists() throws IOException {
        Cluster original = founded();
        Cluster clone = original.copy();
        clone.quorum.apply(new MetadataCommand.RegisterNode(
                "c",
                2,
                UUID.randomUUID(),
                List.of(new Endpoint("PLAINTEXT", "original", 1)),
                "original:2",
                "original:3",
                Optional.empty(),
                new UUID(0, 2)));
        assertThat(clone.quorum.image().node(2).orElseThrow().fenced()).isFalse();
        original.tick();

        clone.tick();

        assertThat(original.tick().claim().phase()).isEqualTo(new StorageClaim.Owner(List.of("h:2")));
    }

    @Test
    void anOldCopyChangesNothingAndItsObjectionStopsDeletions() throws IOException {
        Cluster original = founded();
        Cluster clone = original.copy();
        assertThat(original.tick().store.allowsDeletion()).isTrue();

        clone.tick();
        nowNs += 2 * ClaimRenewal.UNDO_PERIOD.toNanos();

        assertThatThrownBy(() -> clone.upload("b")).hasMessageContaining("another copy");
        assertThatThrownBy(() -> clone.store.delete(List.of(MANIFEST))).hasMessageContaining("another copy");
        assertThatThrownBy(() -> original.tick().store.delete(List.of(MANIFEST)))
                .hasMessageContaining("suspended");
        assertThat(clone.claim().undoable(owner())).isEmpty();
        assertThat(objectsIn("topics/")).isEqualTo(Map.of(MANIFEST, "a", SEGMENT + "a", "a"));
    }

    @Test
    void theOriginalUndoesTheWritesOfAFreshCloneAndThatCanBeUndoneToo() throws IOException {
        Cluster original = founded();
        Map<String, String> originals = objectsIn("topics/");
        Cluster clone = original.copy().tick();
        clone.upload("b");

        assertThatThrownBy(original.store::requireOwner).hasMessageContaining("another copy");
        assertThatThrownBy(() -> original.store.get(MANIFEST)).hasMessageContaining("another copy");
        assertThat(Utils.utf8(original.tick().store.get(MANIFEST).orElseThrow().bytes()))
                .isEqualTo("a");
        clone = clone.copy().tick().tick();
        nowNs += 2 * ClaimRenewal.UNDO_PERIOD.toNanos();
        clone.tick().upload("c");
        Map<String, String> clones = objectsIn("topics/");

        original.takeBack();
        assertThat(original.owns()).isTrue();
        assertThat(objectsIn("topics/")).isEqualTo(originals);
        assertThat(objectsIn("objections/")).isEmpty();
        assertThat(new UndoRecords(bucket).objectsBefore(clone.tick().claim().undone(), "topics/t/id.0/0/"))
                .as("what a fork copies")
                .containsOnlyKeys(SEGMENT + "a", SEGMENT + "b", SEGMENT + "c");
        clone.takeBack();
        assertThat(objectsIn("topics/")).isEqualTo(clones);
    }

    @Test
    void aTakeBackThatFailsAtAnyRequestIsResumedAfterARestart() throws IOException {
        for (int failing = 1; ; failing++) {
            bucket = new LossyStore();
            Cluster original = founded();
            Map<String, String> originals = objectsIn("topics/");
            original.copy().tick().upload("b");
            StorageClaim overtaken = original.tick().claim();
            original.ownership.commit(overtaken, overtaken.taking(overtaken.undoable(owner()), false));
            AtomicInteger left = new AtomicInteger(failing);
            bucket.losesRequest = () -> left.decrementAndGet() == 0;
            try {
                original.tick();
                assertThat(failing).isGreaterThan(10);
                return;
            } catch (IOException interrupted) {
                assertThat(original.copy().tick().tick().owns()).isTrue();
                assertThat(objectsIn("topics/")).isEqualTo(originals);
            }
        }
    }

    @Test
    void aChoiceAboutTheUploadsCanBeRepeatedButNotChanged() throws IOException {
        Cluster original = founded();
        assertThat(original.claim().whyNot(false, owner())).isPresent();
        original.copy().tick();
        StorageClaim overtaken = original.tick().claim();
        for (boolean keeps : List.of(true, false)) {

            StorageClaim taking = overtaken.taking(List.of(), keeps);
            assertThat(overtaken.whyNot(keeps, owner())).isEmpty();
            for (StorageClaim decided : List.of(taking, settled(taking))) {
                OwnerRecord found = decided == taking ? owner() : decided.last();

                assertThat(decided.whyNot(keeps, found)).isEmpty();
                assertThat(decided.whyNot(!keeps, found).orElseThrow()).contains("cannot be changed");
            }
        }
    }

    private StorageClaim settled(StorageClaim taking) throws IOException {
        ClaimRules.Draw draw = new ClaimRules.Draw("t", 0, 0, "", 0, false, false, List.of());
        return ClaimRules.renewing(taking, owner(), draw).renewed().settled(5);
    }

    @Test
    void aCloneAtAnotherAddressWaitsForTheOriginalsNextRenewalOrItsSilence() throws IOException {
        Cluster original = founded();
        Cluster early = original.copyAt("clone:2").tick();
        assertThat(original.tick().owns()).isTrue();
        assertThat(early.tick().claim().state()).isEqualTo(State.OVERTAKEN);

        Cluster moved = original.copyAt("moved:2").watch(35);
        assertThat(moved.owns()).isFalse();
        assertThat(moved.watch(1).owns()).isTrue();
    }

    @Test
    void aCloneThatHasRenewedMoreOftenInACopyOfTheBucketDoesNotTakeTheRealOne() throws IOException {
        Cluster original = founded();
        Map<String, String> real = Map.copyOf(bucket.texts);
        Cluster clone = original.copy().tick().tick().tick().tick().tick();
        bucket.texts.clear();
        bucket.texts.putAll(real);
        original.tick().upload("b");

        assertThatThrownBy(clone.store::requireOwner).hasMessageContaining("another copy");
        assertThat(clone.copy().tick().claim().state()).isEqualTo(State.OVERTAKEN);
        assertThat(clone.claim().undoable(owner())).isEmpty();
        assertThat(original.tick().owns()).isTrue();
    }

    @Test
    void deletionsResumeAnHourAfterAStart() throws IOException {
        Cluster restarted = founded().copy().tick().tick();
        restarted.upload("b");
        nowNs += ClaimRenewal.UNDO_PERIOD.minusMinutes(1).toNanos();
        assertThat(restarted.tick().store.allowsDeletion()).isFalse();
        assertThat(objectsIn("earlier/")).hasSize(2);

        nowNs += Duration.ofMinutes(1).toNanos();
        assertThat(restarted.tick().store.allowsDeletion()).isTrue();
        assertThat(objectsIn("earlier/")).isEmpty();
    }

    /** Writes what a release before 0.4.0 leaves in the directory at each interval. */
    private void backUp(long timeMs) {
        bucket.texts.putAll(
                Map.of(MANIFEST, "a", SEGMENT + "a", "a", StorageLayout.BACKUPS + new BackupName(timeMs, 1, 0), "x"));
    }

    /** Lets two intervals of the backups pass, and a little more. */
    private static Cluster afterWatch(Cluster cluster) throws IOException {
        assertThat(cluster.watch(120).owns()).isFalse();
        return cluster.watch(10);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4_000_000_000_000L})
    void anUpgradedCloneNeverTakesTheDirectoryOfAnOriginalThatWritesBackups(long firstBackupMs) throws IOException {
        backUp(firstBackupMs);
        Cluster clone = new Cluster("", 0).tick().tick().tick();
        // A restart, or another leader of the quorum, remembers which backups there were.
        clone = clone.copy();
        backUp(2);

        Cluster later = afterWatch(afterWatch(clone));

        assertThat(later.claim().state()).isEqualTo(State.OVERTAKEN);
        assertThatThrownBy(() -> later.upload("b")).hasMessageContaining("another copy");
        assertThat(bucket.texts).doesNotContainKey(OwnerRecord.KEY);
    }

    @Test
    void anOutageOfTheStoreIsNoSilenceOfTheOriginal() throws IOException {
        Cluster original = founded();
        Cluster clone = original.copyAt("clone:2").watch(5);
        bucket.losesRequest = () -> true;
        assertThatThrownBy(clone::tick).hasMessage("no response");
        bucket.losesRequest = () -> false;

        assertThat(clone.tickAfter(Duration.ofHours(1)).watch(20).owns()).isFalse();
        assertThat(original.tick().owns()).isTrue();
        assertThat(clone.tick().claim().state()).isEqualTo(State.OVERTAKEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void uploadsBeyondALogDisputeADirectoryWithoutAnOwner(int watchedSeconds) throws IOException {
        // The backups are days old, and still watched.
        backUp(-3 * 86_400_000L);
        Cluster old = new Cluster("", 0).watch(watchedSeconds);

        old.store.reportUploadsAhead();

        assertThat(afterWatch(old).store.ancestry()).isEqualTo(ObjectStore.Ancestry.DISPUTED);
        assertThat(old.claim().standing(owner())).isEqualTo(Renewals.Standing.FOREIGN);
        assertThat(objectsIn("objections/")).hasSize(1);
    }

    @Test
    void theWatchAfterAnUpgradeBeginsOnlyWhenTheStoreAnswers() throws IOException {
        backUp(1);
        Cluster upgraded = new Cluster("", 0);
        bucket.losesRequest = () -> true;
        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(upgraded::tick).hasMessage("no response");
        }
        bucket.losesRequest = () -> false;

        assertThat(afterWatch(upgraded).owns()).isTrue();
    }

    @Test
    void aCloneThatRehearsesTheUpgradeWhileItsOriginalIsStoppedCanBeUndone() throws IOException {
        Cluster original = new Cluster("", 0);
        backUp(1);

        afterWatch(original.copy()).upload("b");
        original.tick().takeBack();

        assertThat(objectsIn("topics/")).isEqualTo(Map.of(MANIFEST, "a", SEGMENT + "a", "a"));
    }

    @Test
    void anotherNodeRenewsWhenTheLeaderIsOverdue() throws IOException {
        Cluster follower = founded();
        follower.quorum.status(new QuorumStatus(2, 2, 0, List.of(), List.of()));

        assertThat(follower.tick().tick().claim().last().counter()).isEqualTo(1);
        assertThat(follower.tick().claim().last().counter()).isEqualTo(2);
    }

    @Test
    void aRecoveryDoesNotSucceedItsOwnRehearsal() throws IOException {
        Cluster lost = founded();
        lost.copy().tick().upload("b");

        assertThat(lost.claim().maySucceed(owner())).isFalse();
        OwnerRecord muchLater =
                new OwnerRecord(900, "t", 0, 0, "", QuorumRecoveryRules.SKIPPED_INDEXES + 9, List.of(), null);
        MetadataImage image = lost.quorum.image();
        assertThat(new OwnerWatch(muchLater, false).appliedTo(image, image.index()))
                .isSameAs(image);
    }

    @Test
    void aMissingDamagedOrOldRecordIsWrittenAgain() throws IOException {
        Cluster cluster = founded();
        String old = bucket.texts.remove(OwnerRecord.KEY);
        assertThat(cluster.tick().claim().last()).isEqualTo(owner());
        for (String wrong : List.of(old, "", "{}", "null")) {
            bucket.texts.put(OwnerRecord.KEY, wrong);
            assertThat(cluster.tick().claim().last()).isEqualTo(owner());
        }
    }

    @Test
    void aRecoverySucceedsOnlyAnOwnerThatHasStopped() throws IOException {
        Cluster lost = founded();
        MetadataImage stale = lost.quorum.image();
        lost.tick().tick();
        for (boolean isRunning : List.of(true, false)) {
            String claim = textOf(new OwnerWatch(owner(), isRunning).appliedTo(stale, stale.index()));
            assertThat(new Cluster(claim, stale.index()).tick().owns()).isEqualTo(!isRunning);
        }
    }

    @Test
    void throughLostRequestsResponsesAndRestartsExactlyOneCopyOwnsTheDirectory() throws Exception {
        Seeds.run("ownership", 60, random -> {
            bucket = new LossyStore();
            List<Cluster> all = new ArrayList<>(List.of(founded()));
            int most = random.nextInt(1, 5);
            for (int step = 0; step < 60; step++) {
                int chosen = random.nextInt(all.size());
                Cluster cluster = all.get(chosen);
                int action = random.nextInt(8);
                if (action == 0) {
                    all.set(chosen, cluster.copy());
                } else if (action == 1 && all.size() < most) {
                    all.add(cluster.copy());
                } else {
                    bucket.losesRequest = () -> random.nextInt(8) == 0;
                    bucket.losesResponse = () -> random.nextInt(3) == 0;
                    try {
                        cluster.tick();
                    } catch (IOException e) {
                        assertThat(e).hasMessage("no response");
                    }
                    bucket.losesRequest = () -> false;
                    bucket.losesResponse = () -> false;
                }
                assertThat(owners(all)).isLessThanOrEqualTo(1);
            }
            for (Cluster cluster : all) {
                cluster.tick().tick();
            }
            assertThat(owners(all)).isEqualTo(1);
        });
    }

    private static int owners(List<Cluster> all) throws IOException {
        int owners = 0;
        for (Cluster cluster : all) {
            owners += cluster.owns() ? 1 : 0;
        }
        return owners;
    }

    /** Later releases read these texts. */
    @Test
    void theStoredFormsAreAsReleased() {
        OwnerRecord last = new OwnerRecord(1, "t", 2, 3, "n", 4, List.of(1L), null);
        String owner = "{'counter':1,'token':'t','renewedMs':2,'periodMs':3,'nodes':'n','index':4,'holds':[1]}";
        Map<Record, String> forms = Map.of(
                new OwnerObjection("n", 2, true),
                "{'nodes':'n','ownedUntilMs':2,'wasRunning':true}",
                last,
                owner,
                new OwnerRecord(1, "t", 2, 3, "n", 4, List.of(1L), new OwnerRecord.Descent("r", "p", Map.of(1L, "b"))),
                owner.replace("}", ",'descent':{'run':'r','previous':'p','replaced':{'1':'b'}}}"));
        forms.forEach((value, text) -> {
            assertThat(StoredJson.text(value)).isEqualTo(text.replace('\'', '"'));
            assertThat(StoredJson.read(text.replace('\'', '"'), value.getClass())
                            .orElseThrow())
                    .isEqualTo(value);
        });

        String released = ("{'storageId':'id','state':'FORKING','last':" + owner + ",'pending':" + owner
                        + ",'objectors':[],"
                        + "'conflict':{'id':'c','ownerNodes':'n','wasRunning':true,'undone':[2]},"
                        + "'decision':{'doneMs':5,'forkId':'f','keepsUploads':false}}")
                .replace('\'', '"');
        StorageClaim claim = new StorageClaim(
                "id",
                new Renewals(last, Optional.of(last), List.of()),
                new StorageClaim.Forking("f", Optional.of(new StorageClaim.Conflict("c", "n", true)), List.of(2L)),
                Optional.of(new StorageClaim.Forked(5, "f")));
        assertThat(claim.text()).isEqualTo(released);
        assertThat(StorageClaim.parse(released).orElseThrow()).isEqualTo(claim);
        assertThat(StorageClaim.parse(released.replace(",\"keepsUploads\":false", ""))
                        .orElseThrow())
                .isEqualTo(claim);
        assertThat(StorageClaim.parse(released.replaceFirst("}$", ",\"runs\":[{\"id\":\"r\",\"lastCounter\":7}]}"))
                        .orElseThrow()
                        .renewals()
                        .earlierRuns())
                .containsExactly(new Renewals.Run("r", 7));
    }

    private static String textOf(MetadataImage image) {
        return image.safety().claim().map(StorageClaim::text).orElse("");
    }
}
