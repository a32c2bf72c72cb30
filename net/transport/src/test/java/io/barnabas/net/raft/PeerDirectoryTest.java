package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The decisions of node 1 about the addresses and processes of other nodes. */
class PeerDirectoryTest {

    private static final AddressBook STORED =
            new AddressBook(Map.of("2", "two:1"), Map.of("2", "two:1", "3", "three:1"), Set.of());

    /** The process that answers at each address. */
    private final Map<String, String> running = new HashMap<>();

    private final List<String> probed = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final PeerPolicy.Probe probe = (node, address) -> {
        probed.add(address);
        return CompletableFuture.completedFuture(Optional.ofNullable(running.get(address)));
    };

    private PeerDirectory directory = directory(STORED);

    private PeerDirectory directory(AddressBook book) {
        return new PeerDirectory(1, "one:1", "own", book, new PeerDirectory.Events() {
            @Override
            public void changed() {
                events.add("changed");
            }

            @Override
            public void duplicate(String reason) {
                events.add(reason);
            }

            @Override
            public void calledByOtherCluster(String node, String clusterId) {
                events.add(node + " of " + clusterId);
            }

            @Override
            public void foundedTwice(String node) {
                events.add("founded twice, says " + node);
            }

            @Override
            public boolean isRegistered(int node) {
                return node == 2;
            }
        });
    }

    private static Hello hello(String from, String to, ChannelKind kind, Map<Byte, String> fields) {
        return new Hello(Hello.VERSION, "cluster", from, to, ServerKind.METADATA, kind, Hello.NO_LANE, fields);
    }

    private Optional<String> greet(String node, String address, String process, EmbeddedChannel channel) {
        Hello hello = hello(node, "1", ChannelKind.CONTROL, Map.of(Hello.ADDRESS, address, Hello.PROCESS, process));
        return directory.greeted(hello, channel, probe).join().map(HelloRefusal::reason);
    }

    private Optional<String> greet(String node, String address, String process) {
        return greet(node, address, process, new EmbeddedChannel());
    }

    private Optional<String> dial(String node, String address, Welcome welcome) {
        return directory
                .welcomed(
                        hello("1", node, ChannelKind.CONTROL, Map.of()), address, welcome, new EmbeddedChannel(), probe)
                .join()
                .map(HelloRefusal::reason);
    }

    @Test
    void aRestartAtTheSameAddressNeedsNoProbe() {
        EmbeddedChannel first = new EmbeddedChannel();
        assertThat(greet("2", "two:1", "a", first)).isEmpty();
        first.close();
        assertThat(greet("2", "two:1", "b")).isEmpty();
        assertThat(probed).isEmpty();
        assertThat(events).isEmpty();
    }

    @Test
    void aNodeMovesWhenItsOldMachineIsSilentAndLosesItsOldConnections() {
        EmbeddedChannel old = new EmbeddedChannel();
        greet("2", "two:1", "a", old);
        assertThat(greet("2", "new:1", "b")).isEmpty();
        old.runPendingTasks();
        assertThat(old.isOpen()).isFalse();
        assertThat(directory.addresses("2", "two:1")).startsWith("new:1");
        assertThat(directory.welcome().members()).isEqualTo(Map.of("2", "new:1"));
        assertThat(events).containsExactly("changed");
    }

    @Test
    void aNewNameOfTheSameMachineIsNoDuplicate() {
        running.put("two:1", "b");
        assertThat(greet("2", "alias:1", "b")).isEmpty();
    }

    @Test
    void aCopyIsRefusedInBothDirectionsAlsoAfterItsOriginalHasStopped() {
        running.put("two:1", "original");
        assertThat(greet("2", "copy:1", "copy")).contains("another process runs as node 2 at two:1");
        running.clear();
        assertThat(greet("2", "copy:1", "copy")).isPresent();
        assertThat(dial("2", "copy:1", new Welcome("copy:1", "copy", Map.of("3", "copy:3"))))
                .isPresent();
        assertThat(directory.book()).isEqualTo(STORED);
    }

    @Test
    void aCopyWithTheSameHostNameIsRefused() {
        running.put("two:1", "original");
        EmbeddedChannel original = new EmbeddedChannel();
        greet("2", "two:1", "original", original);
        assertThat(greet("2", "two:1", "copy")).isPresent();
        original.runPendingTasks();
        assertThat(original.isOpen()).isTrue();
    }

    @Test
    void aNodeLearnsOnlyFromTheRightRefusalThatItIsADuplicate() {
        directory.refusedBy("2", HelloRefusal.mismatch("another process runs as node 1 at one:1"));
        assertThat(events).isEmpty();
        directory.refusedBy(
                "2",
                directory
                        .greeted(
                                hello(
                                        "1",
                                        "1",
                                        ChannelKind.CONTROL,
                                        Map.of(Hello.ADDRESS, "copy:1", Hello.PROCESS, "copy")),
                                new EmbeddedChannel(),
                                probe)
                        .join()
                        .orElseThrow());
        assertThat(events).containsExactly("node 2 reports that another process runs as node 1 at one:1");
    }

    @Test
    void anEarlierReleaseIsAcceptedAndRememberedWhereItAnswers() {
        assertThat(directory.greeted(hello("4", "1", ChannelKind.CONTROL, Map.of()), new EmbeddedChannel(), probe))
                .isCompletedWithValue(Optional.empty());
        assertThat(dial("2", "new:1", Welcome.EMPTY)).isEmpty();
        assertThat(directory.book().members()).isEqualTo(Map.of("2", "new:1", "3", "three:1"));
    }

    @Test
    void aNodeThatOnlyAsksIsNoMember() {
        Hello hello = hello("4", "1", ChannelKind.CLIENT, Map.of(Hello.ADDRESS, "four:1", Hello.PROCESS, "a"));
        assertThat(directory.greeted(hello, new EmbeddedChannel(), probe)).isCompletedWithValue(Optional.empty());
        assertThat(directory.book()).isEqualTo(STORED);
    }

    @Test
    void invalidAnnouncementsAreRefused() {
        for (String address : List.of("", "two", "two:", "two:65536", "two:-1", "a b:1", "two:1\nmember 5@x:1")) {
            assertThat(greet("2", address, "a")).as(address).isPresent();
        }
        assertThat(greet("two", "two:1", "a")).isPresent();
        assertThat(greet("2147483648", "two:1", "a")).isPresent();
        dial("2", "two:1", new Welcome("two:1", "a", Map.of("x", "x:1", "3", "three", "1", "other:1")));
        assertThat(directory.book()).isEqualTo(STORED);
    }

    @Test
    void aChangedEntryRetiresTheOldAddressUntilTheNodeAnnouncesIt() {
        Map<String, String> copies = Map.of("2", "copy:2", "3", "copy:3");
        directory = directory(STORED.atStart(copies).atStart(copies));
        dial("2", "copy:2", new Welcome("copy:2", "a", Map.of("3", "three:1")));
        assertThat(directory.addresses("2", "two:1")).containsExactly("copy:2");
        assertThat(directory.addresses("3", "three:1")).containsExactly("copy:3");

        // The entry was a mistake.
        assertThat(greet("3", "three:1", "a")).isEmpty();
        assertThat(directory.book().addresses("3", "three:1")).containsExactly("three:1", "copy:3");
    }

    @Test
    void anEntryThatIsOutOfDateRetiresNothing() {
        AddressBook restarted = STORED.with("2", "new:1").atStart(STORED.configured());
        assertThat(restarted.addresses("2", "new:1")).containsExactly("new:1", "two:1");
    }

    @Test
    void aNodeIsAwaitedWhileItIsRegistered() {
        assertThat(directory.isAwaited("2")).isTrue();
        assertThat(directory.isAwaited("3")).isFalse();
    }

    @Test
    void onlyMembersOfAnotherQuorumCountAsItsCalls() {
        directory.misdirected(hello("2", "1", ChannelKind.CLIENT, Map.of()));
        directory.misdirected(hello("2", "3", ChannelKind.CONTROL, Map.of()));
        assertThat(events).isEmpty();
        directory.misdirected(hello("2", "1", ChannelKind.CONTROL, Map.of()));
        assertThat(events).containsExactly("2 of cluster");
    }

    private Optional<String> greetFrom(String founding, ChannelKind kind) {
        return greetFrom(founding, kind, new EmbeddedChannel());
    }

    private Optional<String> greetFrom(String founding, ChannelKind kind, EmbeddedChannel channel) {
        return directory
                .greeted(hello("2", "1", kind, Map.of(Hello.FOUNDING, founding)), channel, probe)
                .join()
                .map(HelloRefusal::reason);
    }

    @Test
    void aLearnedFoundingOutlastsItsConnectionsOnlyOnceTheNodeHasALog() {
        List<EmbeddedChannel> old = List.of(new EmbeddedChannel(), new EmbeddedChannel());
        old.forEach(channel -> greetFrom("old", ChannelKind.CONTROL, channel));
        assertThat(directory.foundingId()).as("the id to store").isEmpty();
        old.getFirst().close();
        assertThat(greetFrom("new", ChannelKind.CONTROL)).isPresent();
        old.getLast().close();

        EmbeddedChannel founder = new EmbeddedChannel();
        assertThat(greetFrom("new", ChannelKind.CONTROL, founder)).isEmpty();
        events.clear();
        directory.logApplied();
        founder.close();
        assertThat(events).containsExactly("changed");
        assertThat(directory.foundingId()).isEqualTo("new");
        assertThat(greetFrom("old", ChannelKind.CONTROL)).isPresent();
    }

    @Test
    void aNodeLearnsTheFoundingFromAMemberAndRefusesOthers() {
        assertThat(greetFrom("other", ChannelKind.CLIENT)).isEmpty();
        assertThat(directory.announcement()).doesNotContainKey(Hello.FOUNDING);
        assertThat(greetFrom("first", ChannelKind.CONTROL)).isEmpty();
        assertThat(directory.announcement()).containsEntry(Hello.FOUNDING, "first");
        assertThat(greetFrom("other", ChannelKind.CONTROL)).get().asString().contains("created separately");
        assertThat(greet("2", "two:1", "without an id")).isEmpty();
        assertThat(events).containsExactly("changed");

        directory = directory(AddressBook.EMPTY);
        directory.setFoundingId("second");
        assertThat(greetFrom("first", ChannelKind.CLIENT)).isPresent();
        assertThat(events).containsExactly("changed");
        assertThat(greetFrom("first", ChannelKind.CONTROL)).isPresent();
        assertThat(events).containsExactly("changed", "founded twice, says 2");
    }

    @Test
    void thePartitionPortRefusesANodeAtAnotherAddressThanItsRegistration() {
        RegisteredPeers peers =
                new RegisteredPeers("one:2", node -> Optional.of("two:2").filter(any -> node == 2), () -> 1);
        EmbeddedChannel channel = new EmbeddedChannel();
        assertThat(peers.greeted(hello("2", "1", ChannelKind.DATA, Map.of(Hello.ADDRESS, "copy:2")), channel, probe)
                        .join()
                        .map(HelloRefusal::reason))
                .hasValueSatisfying(reason -> assertThat(reason).contains("copy:2", "two:2"));
        for (Hello accepted : List.of(
                hello("2", "1", ChannelKind.DATA, Map.of(Hello.ADDRESS, "two:2")),
                hello("2", "1", ChannelKind.DATA, Map.of()),
                hello("3", "1", ChannelKind.DATA, Map.of(Hello.ADDRESS, "three:2")))) {
            assertThat(peers.greeted(accepted, channel, probe)).isCompletedWithValue(Optional.empty());
        }
        assertThat(peers.hasLeft("2")).isFalse();
        assertThat(peers.hasLeft("3")).isTrue();
    }
}
