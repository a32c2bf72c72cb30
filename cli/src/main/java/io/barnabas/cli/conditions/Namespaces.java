package io.barnabas.cli.conditions;

import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network in which each node has its own network namespace with one end of a veth pair. The other ends are attached
 * to a bridge, through which the clients connect too. Needs root, {@code ip} and {@code tc} (iproute2), and
 * {@code nsenter} (util-linux).
 *
 * <p>A fault of the link from A to B affects packets with A's source address as they leave the bridge towards B. An htb
 * queue there has a class that drops everything, a rate-limited class for each sender, and filters that select them. So
 * the sender's kernel is not notified of a loss, as on a real network. Only IP packets are affected, and clients can
 * always reach all nodes.
 *
 * <p>For a delay, all IP packets are redirected to a {@link DelayLine} before they enter the bridge.
 *
 * <p>Lasting {@link Conditions} use the same means for the packets between nodes: the line, and one more rate-limited class,
 * which has all packets that no fault selects.
 */
public final class Namespaces implements Network {

    private static final String SPACES = "/var/run/netns/";
    private static final String SPACE = "barnabas-chaos-";
    private static final String BRIDGE = "bb";
    private static final String VETH = "bv";
    private static final int LAST_SUBNET = 250;
    private static final int CLIENT_PORT = 9092;
    private static final int[] PORTS = {CLIENT_PORT, 9192, 9193};
    private static final String WHOLE = "1:1";
    private static final String DROPPED = "1:2";
    /** A filter is identified by its priority, which is this number plus the sender's id. */
    private static final int FIRST_PRIORITY = 100;
    /** As {@link #FIRST_PRIORITY}, for the filters that drop the responses on a blocked connection. */
    private static final int FIRST_RESPONSE_PRIORITY = 50;
    /** The id of a rate-limited class is this number plus the sender's id, written in hexadecimal. */
    private static final int FIRST_NARROW_CLASS = 0x10;

    private static final String NARROW = "1:3";
    private static final int NARROW_PRIORITY = 300;

    /** A narrow link drops the packets that would have to wait for longer. */
    private static final int QUEUE_MS = 50;

    private static final int MIN_QUEUE_BYTES = 32 << 10;

    private final RunTag tag;
    private final int nodes;
    private final String subnet;
    private final Map<Link, LinkCondition> filtered = new HashMap<>();
    private Optional<DelayLine> line = Optional.empty();
    private Conditions imposed = Conditions.NONE;

    private Namespaces(RunTag tag, int nodes, String subnet) {
        this.tag = tag;
        this.nodes = nodes;
        this.subnet = subnet;
    }

    /**
     * Creates the namespaces of the nodes with ids from 1.
     *
     * @throws HostCommandException when the host does not allow it
     */
    public static Namespaces create(int nodes) {
        removeLeftovers();
        Namespaces made = new Namespaces(RunTag.next(), nodes, freeSubnet());
        try {
            made.build();
        } catch (HostCommandException e) {
            made.close();
            throw e;
        }
        return made;
    }

    private void build() {
        ip("link add " + bridge() + " type bridge");
        ip("addr add " + subnet + ".254/24 dev " + bridge());
        ip("link set " + bridge() + " up");
        for (int node = 1; node <= nodes; node++) {
            ip("netns add " + space(node));
            ip("link add " + veth(node) + " type veth peer name eth0 netns " + space(node));
            ip("link set " + veth(node) + " master " + bridge() + " up");
            ip("-n " + space(node) + " addr add " + host(node) + "/24 dev eth0");
            ip("-n " + space(node) + " link set lo up");
            // Without segmentation offload, filters see the packets that a wire would carry.
            ip("-n " + space(node) + " link set eth0 gso_max_segs 1 up");
            tc("qdisc add dev " + veth(node) + " root handle 1: htb default 1");
            tc("class add dev " + veth(node) + " parent 1: classid " + WHOLE + " htb rate 10gbit quantum 60000");
            tc("class add dev " + veth(node) + " parent 1: classid " + DROPPED + " htb rate 10gbit quantum 60000");
            tc("qdisc add dev " + veth(node) + " parent " + DROPPED + " handle 2: pfifo limit 0");
        }
    }

    private static String freeSubnet() {
        try {
            Set<String> taken = new HashSet<>();
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .forEach(address -> taken.add(address.getHostAddress()));
            int start = (int) (ProcessHandle.current().pid() % LAST_SUBNET);
            for (int i = 0; i < LAST_SUBNET; i++) {
                String subnet = "10.213." + ((start + i) % LAST_SUBNET + 1);
                if (taken.stream().noneMatch(address -> address.startsWith(subnet + "."))) {
                    return subnet;
                }
            }
        } catch (SocketException e) {
            throw new HostCommandException("cannot list the network interfaces: " + e.getMessage(), e);
        }
        throw new HostCommandException("no free subnet below 10.213.0.0/16");
    }

    /** Attaches a device to the bridge, through which the nodes then reach the nodes of another network. */
    void attach(String device, Namespaces other) {
        attach(device);
        for (int node = 1; node <= nodes; node++) {
            ip("-n " + space(node) + " route add " + other.subnet + ".0/24 dev eth0");
        }
    }

    private void attach(String device) {
        // A bridge takes the lowest address of its ports, and the nodes have already cached the present one.
        ip("link set " + device + " address fe:ff:ff:ff:ff:ff master " + bridge() + " up");
    }

    @Override
    public boolean hasLinks() {
        return true;
    }

    @Override
    public String description() {
        return "each node in its own network namespace, " + subnet + ".0/24";
    }

    @Override
    public String host(int node) {
        return subnet + "." + node;
    }

    @Override
    public int port(int node, int which) {
        return PORTS[which];
    }

    @Override
    public List<String> inside(int node, List<String> words) {
        // nsenter executes the command in the same process. "ip netns exec" would also create a mount namespace, in
        // which the disks of other nodes stay mounted.
        List<String> inside = new ArrayList<>(List.of("nsenter", "--net=" + SPACES + space(node)));
        inside.addAll(words);
        return inside;
    }

    @Override
    public void set(Link link, Optional<LinkCondition> condition) {
        String device = veth(link.to());
        String priority = " prio " + (FIRST_PRIORITY + link.from());
        String responses =
                "dev " + veth(link.from()) + " parent 1: protocol ip prio " + (FIRST_RESPONSE_PRIORITY + link.to());
        LinkCondition before = filtered.remove(link);
        if (before != null) {
            tc("filter del dev " + device + " parent 1: protocol ip" + priority);
        }
        if (before instanceof LinkCondition.Blocked) {
            tc("filter del " + responses);
        }
        condition.ifPresent(present -> {
            String filter = "filter add dev " + device + " parent 1: protocol ip" + priority + " u32 match ip src "
                    + host(link.from()) + "/32 ";
            switch (present) {
                case LinkCondition.Cut cut -> tc(filter + "flowid " + DROPPED);
                case LinkCondition.Blocked blocked -> {
                    for (LinkCondition.Port which : blocked.ports()) {
                        String port = port(link.to(), which == LinkCondition.Port.METADATA ? 1 : 2) + " 0xffff flowid "
                                + DROPPED;
                        tc(filter + "match ip dport " + port);
                        tc("filter add " + responses + " u32 match ip src " + host(link.to()) + "/32 match ip sport "
                                + port);
                    }
                }
                // A filter can only mask the length in the IP header: below 0x400 and below 0x500 pass, the rest does
                // not.
                case LinkCondition.WrongMtu mtu -> {
                    tc(filter + "match u16 0x0000 0xfc00 at 2 flowid " + WHOLE);
                    tc(filter + "match u16 0x0400 0xff00 at 2 flowid " + WHOLE);
                    tc(filter + "flowid " + DROPPED);
                }
                // The id in the IP header grows by one with each packet of a connection, also with a retransmission.
                case LinkCondition.Lossy lossy ->
                    tc(filter + "match u16 0x0001 0x" + Integer.toHexString(lossy.oneIn() - 1) + " at 4 flowid "
                            + DROPPED);
                case LinkCondition.Slow slow -> {
                    String narrow = "1:" + Integer.toHexString(FIRST_NARROW_CLASS + link.from());
                    tc("class replace dev " + device + " parent 1: classid " + narrow + " htb rate "
                            + slow.kilobitsPerSecond() + "kbit burst 4k");
                    tc("qdisc replace dev " + device + " parent " + narrow + " pfifo limit 10000");
                    tc(filter + "flowid " + narrow);
                }
            }
            filtered.put(link, present);
        });
    }

    @Override
    public void impose(Conditions conditions) {
        lift();
        imposed = conditions;
        // The clients' address is in the upper half of the subnet.
        String ofNodes = subnet + ".0/25";
        if (conditions.roundTripMs() > 0) {
            DelayLine loop = line.orElseGet(this::openLine);
            loop.set(Duration.ofMillis(conditions.roundTripMs()).dividedBy(2));
            for (int node = 1; node <= nodes; node++) {
                redirect(veth(node), "ingress", "ip dst " + ofNodes, loop);
            }
        }
        if (conditions.linkMbit() > 0) {
            long queueBytes = Math.max(MIN_QUEUE_BYTES, conditions.linkBytesPerSecond() * QUEUE_MS / 1_000);
            for (int node = 1; node <= nodes; node++) {
                String device = "dev " + veth(node);
                // The burst makes up for a timer that fires late.
                String burst = Long.toString(queueBytes / 10);
                tc("class add " + device + " parent 1: classid " + NARROW + " htb rate " + conditions.linkMbit()
                        + "mbit burst " + burst + " cburst " + burst + " quantum 60000");
                tc("qdisc add " + device + " parent " + NARROW + " handle 3: bfifo limit " + queueBytes);
                tc("filter add " + device + " parent 1: protocol ip prio " + NARROW_PRIORITY + " u32 match ip src "
                        + ofNodes + " flowid " + NARROW);
            }
        }
    }

    private void lift() {
        for (int node = 1; node <= nodes; node++) {
            String device = "dev " + veth(node);
            if (imposed.roundTripMs() > 0) {
                tc("qdisc del " + device + " clsact");
            }
            if (imposed.linkMbit() > 0) {
                tc("filter del " + device + " parent 1: protocol ip prio " + NARROW_PRIORITY);
                tc("class del " + device + " classid " + NARROW);
            }
        }
    }

    /** Returns the mean time by which the host has exceeded the round trip since the last call. */
    public Duration drainExcessRoundTrip() {
        return line.map(loop -> loop.drainLateness().multipliedBy(2)).orElse(Duration.ZERO);
    }

    /** Returns the bytes that a node has received from the others since its link got a rate, with the headers of packets. */
    public long receivedBytes(int node) {
        String statistics = HostCommand.run("tc", "-s", "class", "show", "dev", veth(node), "classid", NARROW);
        Matcher sent = Pattern.compile("Sent (\\d+) bytes").matcher(statistics);
        if (!sent.find()) {
            throw new HostCommandException("the link of node " + node + " has no rate");
        }
        return Long.parseLong(sent.group(1));
    }

    @Override
    public void setDelay(Optional<Delay> delay) {
        if (imposed.roundTripMs() > 0) {
            throw new IllegalStateException("the line is in use for the round trip of the conditions");
        }
        Map<String, String> entrances = new HashMap<>(Map.of(bridge(), "egress"));
        for (int node = 1; node <= nodes; node++) {
            entrances.put(veth(node), "ingress");
        }
        entrances.keySet().forEach(device -> HostCommand.attempt("tc", "qdisc", "del", "dev", device, "clsact"));
        delay.ifPresent(present -> {
            DelayLine loop = line.orElseGet(this::openLine);
            loop.set(present);
            entrances.forEach((device, side) -> redirect(device, side, "u32 0 0", loop));
        });
    }

    private static void redirect(String device, String side, String match, DelayLine loop) {
        tc("qdisc add dev " + device + " clsact");
        tc("filter add dev " + device + " " + side + " protocol ip u32 match " + match
                + " action mirred egress redirect dev " + loop.entrance());
    }

    private DelayLine openLine() {
        DelayLine loop = new DelayLine(Duration.ZERO);
        line = Optional.of(loop);
        ip("link set " + loop.entrance() + " up");
        attach(loop.exit());
        // The frames from the line have the addresses of the other ports.
        ip("link set " + loop.exit() + " type bridge_slave learning off");
        loop.carryWithin(this);
        return loop;
    }

    @Override
    public void close() {
        line.ifPresent(DelayLine::close);
        for (int node = 1; node <= nodes; node++) {
            remove(space(node));
            HostCommand.attempt("ip", "link", "del", veth(node));
        }
        HostCommand.attempt("ip", "link", "del", bridge());
    }

    /** Removes the namespaces and bridges of runs whose process has ended, and kills the processes in them. */
    private static void removeLeftovers() {
        Set<String> dead = new TreeSet<>();
        for (String line : HostCommand.run("ip", "netns", "list").lines().toList()) {
            String name = line.split(" ", 2)[0];
            if (name.startsWith(SPACE)) {
                RunTag.in(name).filter(RunTag::isDead).ifPresent(tag -> {
                    remove(name);
                    dead.add(tag.toString());
                });
            }
        }
        dead.forEach(tag -> HostCommand.attempt("ip", "link", "del", BRIDGE + tag));
    }

    private static void remove(String space) {
        if (!HostCommand.attempt("ip", "netns", "pids", space)) {
            return;
        }
        HostCommand.run("ip", "netns", "pids", space)
                .lines()
                .forEach(
                        pid -> ProcessHandle.of(Long.parseLong(pid.strip())).ifPresent(ProcessHandle::destroyForcibly));
        HostCommand.attempt("ip", "netns", "del", space);
    }

    private String bridge() {
        return BRIDGE + tag;
    }

    private String veth(int node) {
        return VETH + tag + "-" + node;
    }

    private String space(int node) {
        return SPACE + tag + "-" + node;
    }

    private static void ip(String words) {
        HostCommand.run(("ip " + words).split(" "));
    }

    private static void tc(String words) {
        HostCommand.run(("tc " + words).split(" "));
    }
}
