package io.barnabas.net.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barnabas.log.MemoryShare;
import org.junit.jupiter.api.Test;

class HeldMemoryTest {

    private final MemoryShare share = new MemoryShare("tests", 100);

    @Test
    void theLastHolderGivesTheBytesBack() {
        share.take(40);
        HeldMemory first = new HeldMemory(share, 40);
        HeldMemory second = first.another();
        first.giveBack();
        first.giveBack();
        assertThat(share.taken()).isEqualTo(40);
        HeldMemory third = second.another();
        second.giveBack();
        third.add(10);
        assertThat(share.taken()).isEqualTo(50);
        third.giveBack();
        assertThat(share.taken()).isZero();
    }

    @Test
    void releasedMemoryCannotBeShared() {
        share.take(40);
        HeldMemory held = new HeldMemory(share, 40);
        held.giveBack();
        assertThatIllegalStateException().isThrownBy(held::another);
    }
}
