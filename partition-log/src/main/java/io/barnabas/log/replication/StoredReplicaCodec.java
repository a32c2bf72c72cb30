package io.barnabas.log.replication;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.proto.LeaderStart;
import io.barnabas.log.proto.MemberList;
import io.barnabas.log.proto.MemberName;
import io.barnabas.log.proto.StoredReplica;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.StoredState;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Encodes the state that a replica stores beside its log. */
final class StoredReplicaCodec {

    private static final int VERSION = 1;

    private StoredReplicaCodec() {}

    /** A replica's stored state, and the incarnation of that replica. */
    record Stored(long incarnation, StoredState state) {}

    static byte[] encode(long incarnation, StoredState state) {
        StoredReplica.Builder message = StoredReplica.newBuilder()
                .setVersion(VERSION)
                .setIncarnation(incarnation)
                .setCurrentEpoch(state.currentEpoch())
                .setMembers(MemberList.newBuilder()
                        .setGeneration(state.members().generation())
                        .addAllCurrent(names(state.members().current()))
                        .addAllNext(names(state.members().next()))
                        .addAllLearners(names(state.members().learners())));
        state.history()
                .starts()
                .forEach(start -> message.addHistory(
                        LeaderStart.newBuilder().setEpoch(start.epoch()).setOffset(start.offset())));
        state.truncateTo().ifPresent(message::setTruncateTo);
        return message.build().toByteArray();
    }

    private static List<MemberName> names(Collection<ReplicaId> ids) {
        return ids.stream()
                .map(id -> MemberName.newBuilder()
                        .setNode(id.node())
                        .setIncarnation(id.incarnation())
                        .build())
                .toList();
    }

    static Stored decode(byte[] bytes) throws IOException {
        try {
            StoredReplica message = StoredReplica.parseFrom(bytes);
            if (message.getVersion() != VERSION) {
                throw new IOException("its Raft state has version " + message.getVersion()
                        + ", but this release reads version " + VERSION);
            }
            MemberList members = message.getMembers();
            return new Stored(
                    message.getIncarnation(),
                    new StoredState(
                            message.getCurrentEpoch(),
                            new LeaderHistory(message.getHistoryList().stream()
                                    .map(start -> new LeaderHistory.Start(start.getEpoch(), start.getOffset()))
                                    .toList()),
                            new Members(
                                    members.getGeneration(),
                                    ids(members.getCurrentList()),
                                    ids(members.getNextList()),
                                    ids(members.getLearnersList())),
                            message.hasTruncateTo() ? OptionalLong.of(message.getTruncateTo()) : OptionalLong.empty()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IOException("its Raft state cannot be read: " + e.getMessage(), e);
        }
    }

    private static Set<ReplicaId> ids(Collection<MemberName> names) {
        return names.stream()
                .map(name -> new ReplicaId(name.getNode(), name.getIncarnation()))
                .collect(Collectors.toSet());
    }
}
