package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Candidate;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.World.Sent;
import io.barnabas.log.replication.rules.World.Stream;
import java.util.Arrays;

/** Reduces a {@link World} to a number, by which the search recognizes states that it has seen. */
final class WorldFingerprint {

    private WorldFingerprint() {}

    /** The same for moments from which the same may follow; which replica is which makes no difference. */
    static long of(World world) {
        world.forget();
        long least = Long.MAX_VALUE;
        for (int[] names : Fingerprint.orders(world.replicas.length)) {
            least = Math.min(least, of(world, names));
        }
        return least;
    }

    /** @param names by replica, another name for it */
    private static long of(World world, int[] names) {
        Fingerprint print = new Fingerprint();
        print.add(world.appended);
        for (int name = 0; name < names.length; name++) {
            int i = 0;
            while (names[i] != name) {
                i++;
            }
            add(print, world, i, names);
        }
        world.promises.addTo(print, names);
        long messages = 0;
        for (Sent one : world.sent) {
            Fingerprint message = new Fingerprint();
            message.add(names[one.from()] * 8 + names[one.to()]);
            message.add(one.message().hashCode());
            messages += message.value();
        }
        print.add((int) messages);
        print.add((int) (messages >>> 32));
        if (world.trimmed > 0) {
            print.add(world.trimmed);
            for (Stream stream : world.streams) {
                print.add(stream == null ? -1 : stream.wantedStart() * 31 + Arrays.hashCode(stream.log()));
            }
        }
        if (world.reversal.isSearched()) {
            world.reversal.addTo(print);
            addStreamsInUse(print, world);
        }
        return print.value();
    }

    /** Adds what leaders have sent in the generations that some replica has yet to leave. */
    private static void addStreamsInUse(Fingerprint print, World world) {
        long oldest = Long.MAX_VALUE;
        for (ReplicaState replica : world.replicas) {
            oldest = Math.min(oldest, World.generation(replica));
        }
        for (int epoch = 0; epoch < world.bounds.epochs(); epoch++) {
            for (long generation = oldest; generation <= world.members.generation(); generation++) {
                Stream stream = world.streams[world.stream(epoch, generation)];
                print.add(stream == null ? -1 : Arrays.hashCode(stream.log()));
            }
        }
    }

    private static void add(Fingerprint print, World world, int i, int[] names) {
        ReplicaState replica = world.replicas[i];
        print.add(replica.stored().currentEpoch());
        print.add((int) World.generation(replica));
        print.add(replica.stored().history().hashCode());
        print.add((int) (replica.log().syncedOffset() + 64 * replica.log().startOffset()) + 4096 * world.trims[i]);
        print.add(Arrays.hashCode(world.logs[i]));
        switch (replica.role()) {
            case Following follower ->
                print.add(
                        follower.history().isPresent()
                                ? follower.history().get().hashCode()
                                : 7);
            case Candidate standing -> {
                int votes = 1;
                for (ReplicaId vote : standing.votes()) {
                    votes += 2 << names[vote.node()];
                }
                print.add(votes);
            }
            case Leading leader -> {
                print.add(leader.ready() ? -2 : -3);
                int[] synced = new int[names.length];
                leader.synced().forEach((follower, offset) -> synced[names[follower.node()]] = 1 + offset.intValue());
                print.add(Arrays.hashCode(synced));
                if (world.trimmed > 0 || world.reversal.isSearched()) {
                    int[] starts = new int[names.length];
                    leader.starts()
                            .forEach((follower, offset) -> starts[names[follower.node()]] = 1 + offset.intValue());
                    print.add(Arrays.hashCode(starts) * 31 + (int) leader.wantedStart());
                    print.add((int) replica.highWatermark());
                }
            }
        }
    }
}
