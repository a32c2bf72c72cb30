package io.barnabas.net.raft;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The policy of the metadata quorum's port: finds nodes whose addresses have changed, and talks to one process for each node id.
 *
 * <p>Both ends of a connection announce their address and the id of their process, and a {@link Welcome} lists the members that
 * its sender is connected to. So nodes find each other as long as the addresses that they know link them all, in any direction.
 *
 * <p>A process that announces a new address, or comes while another process of its node is still connected, is accepted only
 * if no other process answers at the known address. Otherwise it is a duplicate, such as a restored copy of a running machine.
 *
 * <p>Voters that all have empty disks found their cluster a second time if no other node runs. Both logs begin in term 1, so Raft
 * would take the entries of one for those of the other. Therefore one founder gives the log a random founding id, which the other
 * members learn from hellos. Nodes with different founding ids do not connect.
 *
 * <p>A node without a log holds an id only while a member that has announced it is connected. Otherwise a node that once waited
 * for the old cluster could not take part in a new one.
 */
public final class PeerDirectory extends PeerPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);

    /** By these words, a duplicate of release 0.4.0 learns what it is. */
    private static final String DUPLICATE = "another process runs as node ";

    /** Far more members than the largest cluster has. */
    private static final int MOST_MEMBERS = 4_000;

    private final String self;
    private final String ownAddress;
    private final String process;
    private final Events events;
    /** The nodes with open connections. */
    private final Map<String, Contact> contacts = new HashMap<>();
    /** The last process of each member that was found to be a duplicate. It stays refused when the other one stops. */
    private final Map<String, String> duplicates = new HashMap<>();

    private AddressBook book;

    /** Empty until it is known, and for good in a cluster whose founders made none, as in earlier releases. */
    private String foundingId = "";

    private boolean hasLog;

    /** The open connections that have announced the founding id while this node had no log. */
    private final Set<Channel> announcers = new HashSet<>();

    /** Callbacks, on event loops; they must not block. */
    public interface Events {

        /** The {@link #book} or the {@link #foundingId} has changed. */
        void changed();

        /** Another node has refused this one, because another process runs with its id. */
        void duplicate(String reason);

        /** A member of a quorum has dialed this node by its id, and was refused, as when it belongs to another cluster. */
        void calledByOtherCluster(String node, String clusterId);

        /** This node knows no other member, and a member of another founding of its cluster has dialed it. */
        void foundedTwice(String node);

        /** Whether the metadata has the node. */
        boolean isRegistered(int node);
    }

    /** One process of a node; {@code process} is empty for an earlier release, which announces nothing. */
    private record Claim(String node, String address, String process) {}

    private record Contact(Claim claim, Set<Channel> channels) {}

    /** @param process an id that is new with each start of this node */
    public PeerDirectory(int nodeId, String ownAddress, String process, AddressBook book, Events events) {
        this.self = Integer.toString(nodeId);
        this.ownAddress = ownAddress;
        this.process = process;
        this.book = book;
        this.events = events;
    }

    /** The addresses as they are known now. */
    public synchronized AddressBook book() {
        return book;
    }

    /** The founding id of this node's log; "" when it knows none, or has no log. */
    public synchronized String foundingId() {
        return hasLog ? foundingId : "";
    }

    /** Takes the founding id that this node has stored, or has just made; "" if there is none. */
    public synchronized void setFoundingId(String id) {
        foundingId = id;
        hasLog |= !id.isEmpty();
    }

    /** Notes that this node has applied a part of the log, so that the founding id that it learns is final. */
    public synchronized void logApplied() {
        if (!hasLog) {
            hasLog = true;
            events.changed();
        }
    }

    @Override
    synchronized int nodes() {
        return book.members().size();
    }

    @Override
    synchronized Map<Byte, String> announcement() {
        return foundingId.isEmpty()
                ? Map.of(Hello.ADDRESS, ownAddress, Hello.PROCESS, process)
                : Map.of(Hello.ADDRESS, ownAddress, Hello.PROCESS, process, Hello.FOUNDING, foundingId);
    }

    @Override
    synchronized Welcome welcome() {
        Map<String, String> connected = new HashMap<>(book.members());
        connected.keySet().retainAll(contacts.keySet());
        return new Welcome(ownAddress, process, connected);
    }

    @Override
    synchronized List<String> addresses(String node, String given) {
        // A node that is about to join is connected, and not in the book yet.
        Stream<String> announced = Stream.ofNullable(contacts.get(node))
                .map(contact -> contact.claim().address());
        return Stream.concat(announced, book.addresses(node, given).stream())
                .distinct()
                .toList();
    }

    @Override
    CompletableFuture<Optional<HelloRefusal>> greeted(Hello hello, Channel channel, Probe probe) {
        if (!sharesFounding(hello, channel)) {
            return refuse("the two nodes have the same cluster id, but their clusters were created separately; see"
                    + " docs/operate/recover/nodes.md#the-nodes-have-created-a-second-cluster");
        }
        String address = hello.fields().get(Hello.ADDRESS);
        String announced = hello.fields().get(Hello.PROCESS);
        return address == null || announced == null
                ? ACCEPTED
                : judge(new Claim(hello.from(), address, announced), hello.kind(), channel, probe);
    }

    /** Compares the founding id in a hello with this node's, which it learns from the first member that dials it. */
    private synchronized boolean sharesFounding(Hello hello, Channel channel) {
        String other = hello.fields().getOrDefault(Hello.FOUNDING, "");
        boolean isMember = hello.kind() == ChannelKind.CONTROL;
        if (other.isEmpty()) {
            return true;
        }
        if (!foundingId.isEmpty() && !other.equals(foundingId)) {
            if (isMember && hasLog && book.members().isEmpty()) {
                events.foundedTwice(hello.from());
            }
            return false;
        }
        if (isMember && foundingId.isEmpty()) {
            foundingId = other;
            events.changed();
        }
        if (isMember && !hasLog) {
            announcers.add(channel);
            channel.closeFuture().addListener(closed -> announcerClosed(channel));
        }
        return true;
    }

    private synchronized void announcerClosed(Channel channel) {
        announcers.remove(channel);
        if (announcers.isEmpty() && !hasLog) {
            foundingId = "";
        }
    }

    @Override
    CompletableFuture<Optional<HelloRefusal>> welcomed(
            Hello sent, String address, Welcome welcome, Channel channel, Probe probe) {
        Claim claim =
                new Claim(sent.to(), welcome.address().isEmpty() ? address : welcome.address(), welcome.process());
        return judge(claim, sent.kind(), channel, probe).thenApply(refusal -> {
            if (refusal.isEmpty()) {
                welcome.members().forEach(this::hearOf);
            }
            return refusal;
        });
    }

    private CompletableFuture<Optional<HelloRefusal>> judge(
            Claim claim, ChannelKind kind, Channel channel, Probe probe) {
        if (!AddressBook.isNodeId(claim.node()) || !AddressBook.isAddress(claim.address())) {
            return refuse("it does not announce a valid node id and address");
        }
        if (claim.node().equals(self)) {
            return CompletableFuture.completedFuture(duplicate(self, ownAddress));
        }
        String known;
        synchronized (this) {
            Contact contact = contacts.get(claim.node());
            known = contact == null
                    ? book.members().getOrDefault(claim.node(), claim.address())
                    : contact.claim().address();
            if (claim.process().equals(duplicates.get(claim.node()))) {
                return CompletableFuture.completedFuture(duplicate(claim.node(), known));
            }
            boolean undisputed = contact == null
                    ? known.equals(claim.address())
                    : contact.claim().process().equals(claim.process());
            if (undisputed || claim.process().isEmpty()) {
                accept(claim, kind, channel);
                return ACCEPTED;
            }
        }
        return probe.process(claim.node(), known).thenApply(answer -> {
            if (answer.isPresent() && !answer.get().equals(claim.process())) {
                noteDuplicate(claim);
                return duplicate(claim.node(), known);
            }
            accept(claim, kind, channel);
            return Optional.empty();
        });
    }

    private static CompletableFuture<Optional<HelloRefusal>> refuse(String reason) {
        return CompletableFuture.completedFuture(Optional.of(HelloRefusal.mismatch(reason)));
    }

    private static Optional<HelloRefusal> duplicate(String node, String address) {
        return Optional.of(new HelloRefusal(HelloRefusal.Code.DUPLICATE, DUPLICATE + node + " at " + address));
    }

    private synchronized void noteDuplicate(Claim claim) {
        if (book.members().containsKey(claim.node())) {
            duplicates.put(claim.node(), claim.process());
        }
    }

    private synchronized void accept(Claim claim, ChannelKind kind, Channel channel) {
        Contact contact = contacts.get(claim.node());
        if (contact == null || !contact.claim().process().equals(claim.process())) {
            Contact former = contact;
            contact = new Contact(claim, new HashSet<>());
            contacts.put(claim.node(), contact);
            if (former != null) {
                // The machine of the former process may have vanished without closing them.
                former.channels().forEach(old -> old.eventLoop().execute(old::close));
            }
        }
        // Only Raft servers with a configuration open control connections.
        if (kind == ChannelKind.CONTROL || book.members().containsKey(claim.node())) {
            enter(claim.node(), claim.address());
        }
        contact.channels().add(channel);
        channel.closeFuture().addListener(closed -> closed(claim.node(), channel));
    }

    private synchronized void closed(String node, Channel channel) {
        Contact contact = contacts.get(node);
        if (contact != null
                && contact.channels().remove(channel)
                && contact.channels().isEmpty()) {
            contacts.remove(node);
        }
    }

    /** Takes over the address at which another node has reached a member, unless this node is connected to that itself. */
    private synchronized void hearOf(String node, String address) {
        if (AddressBook.isNodeId(node)
                && AddressBook.isAddress(address)
                && !node.equals(self)
                && !contacts.containsKey(node)
                && !book.isRetired(node, address)) {
            enter(node, address);
        }
    }

    private void enter(String node, String address) {
        String before = book.members().get(node);
        if (address.equals(before) || before == null && book.members().size() >= MOST_MEMBERS) {
            return;
        }
        if (before != null) {
            LOG.warn("node {} has moved from {} to {}", node, before, address);
        }
        book = book.with(node, address);
        events.changed();
    }

    @Override
    void misdirected(Hello hello) {
        if (hello.kind() == ChannelKind.CONTROL
                && hello.server() == RaftTransportConfig.ServerKind.METADATA
                && hello.to().equals(self)) {
            events.calledByOtherCluster(hello.from(), hello.clusterId());
        }
    }

    @Override
    void refusedBy(String node, HelloRefusal refusal) {
        if (refusal.code() == HelloRefusal.Code.DUPLICATE) {
            events.duplicate("node " + node + " reports that " + refusal.reason());
        }
    }

    @Override
    boolean isAwaited(String node) {
        return AddressBook.isNodeId(node) && events.isRegistered(Integer.parseInt(node));
    }

    @Override
    synchronized void forget(String node) {
        duplicates.remove(node);
        if (book.members().containsKey(node)) {
            book = book.without(node);
            events.changed();
        }
    }
}
