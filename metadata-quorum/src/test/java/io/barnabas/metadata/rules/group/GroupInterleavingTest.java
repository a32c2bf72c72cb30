package io.barnabas.metadata.rules.group;

import io.barnabas.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Classic groups under members that come, go, stall and crash, and coordinators that fail over. */
class GroupInterleavingTest {

    @Test
    void promisesHoldHoweverEventsInterleave() throws Exception {
        Seeds.run("group interleavings", 30, random -> new RandomGroups(random).run(300));
    }

    /** After a failover, a member gets its old generation again, and sends no heartbeat until it has joined and synced. */
    @Test
    void joiningAndSyncingInAStableGroupRenewTheSession() {
        new RandomGroups(new SplittableRandom(264_307_000_006L)).run(300);
    }
}
