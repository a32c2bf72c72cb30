package io.barnabas.net.feature.events.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.admin.message.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;

/** Finds the events between two images of the metadata. Only the quorum's leader records them, so that each is recorded once. */
public final class MetadataEvents {

    private MetadataEvents() {}

    /** @param wasShutDown whether a node has announced its stop, which then needs no second event */
    public static List<Event> between(MetadataImage before, MetadataImage now, IntPredicate wasShutDown) {
        List<Event> events = new ArrayList<>();
        for (NodeInfo node : before.nodes().values()) {
            Optional<NodeInfo> later = now.node(node.id());
            if (later.isEmpty()) {
                events.add(ofNode("Nodes left the cluster", node, "they were unregistered"));
            } else if (later.get().epoch() == node.epoch()
                    && node.fenced()
                    && !later.get().fenced()) {
                events.add(ofNode("Nodes were unfenced", node, "the metadata leader hears from them again"));
            } else if (!node.fenced() && later.get().fenced() && !wasShutDown.test(node.id())) {
                events.add(ofNode(
                        "Nodes were fenced", node, "their process ended, they hang, or they cannot reach other nodes"));
            }
        }
        if (now.featureLevel() != before.featureLevel()) {
            events.add(Event.of(
                    Kind.OPERATION,
                    "The cluster moved to feature level " + now.featureLevel(),
                    List.of(),
                    "an upgrade was finished"));
        }
        addMoves(before.balance().moves(), now.balance().moves(), events);
        return events;
    }

    private static Event ofNode(String text, NodeInfo node, String cause) {
        return Event.of(Kind.NODE, text, List.of("node " + node.id()), cause);
    }

    @SuppressWarnings(
            "ReferenceEquality") // an image shares what has not changed, and there can be a move for each partition
    private static void addMoves(Map<UUID, Move> before, Map<UUID, Move> now, List<Event> events) {
        if (before == now) {
            return;
        }
        now.forEach((partition, move) -> {
            Move earlier = before.get(partition);
            boolean isSame = earlier != null
                    && earlier.state() == move.state()
                    && earlier.to().equals(move.to())
                    && earlier.disk().equals(move.disk());
            // The request for a manual move is an event already, with its user.
            if (!isSame && !(move.isUnderWay() && move.reason() == Move.Reason.MANUAL)) {
                String text = switch (move.state()) {
                    case UNDER_WAY -> "Moves began";
                    case DONE -> "Moves finished";
                    case CANCELLED -> "Moves were cancelled";
                };
                String target = move.disk()
                        .map(disk -> disk.path() + " on node " + disk.node())
                        .orElse(move.to().toString());
                events.add(Event.of(
                        Kind.MOVE,
                        text,
                        List.of(move.topic() + ":" + PartitionIds.partition(partition) + " to " + target),
                        cause(move.reason())));
            }
        });
    }

    private static String cause(Move.Reason reason) {
        return switch (reason) {
            case MANUAL -> "a user asked for them";
            case LEADERS -> "leaders were uneven";
            case HEAL -> "a node was lost";
            case DECOMMISSION -> "a node is decommissioned";
            case REPLICATION_FACTOR -> "a replication factor was changed";
            case DISK_FULL -> "a disk was too full";
            case RACKS -> "replicas shared a rack";
            case REPLICAS -> "replicas were uneven";
            case DISK_USE -> "disk use was uneven";
            case TRAFFIC -> "traffic was uneven";
        };
    }
}
