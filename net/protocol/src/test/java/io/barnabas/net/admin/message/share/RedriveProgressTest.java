package io.barnabas.net.admin.message.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RedriveProgressTest {

    @Test
    void remembersWhatWasSentWhateverTheOrder() {
        for (long seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            RedriveProgress home = new RedriveProgress(3, "");
            Set<Long> sent = new HashSet<>();
            for (int step = 0; step < 100; step++) {
                long offset = random.nextLong(3, 60);
                long from = Math.max(0, offset - random.nextInt(3) * random.nextInt(3));
                home.add(from, offset);
                LongStream.rangeClosed(from, offset).forEach(sent::add);
                home = new RedriveProgress(home.position(), home.text().orElseThrow());
                for (long at = 0; at < 62; at++) {
                    assertThat(home.contains(at))
                            .as("seed %s, offset %s", seed, at)
                            .isEqualTo(at < 3 || sent.contains(at));
                }
            }
            assertThat(home.contains(home.position())).isFalse();
        }
    }

    @Test
    void writesNeighboursAsOne() {
        RedriveProgress home = new RedriveProgress(10, "");
        for (long offset : new long[] {13, 12, 20, 14}) {
            home.add(offset, offset);
        }
        assertThat(home.text()).contains("12-14,20");
        home.add(10, 10);
        home.add(11, 11);
        assertThat(home.position()).isEqualTo(15);
        assertThat(home.text()).contains("20");
    }

    @Test
    void saysWhenThereIsTooMuchToRemember() {
        RedriveProgress home = new RedriveProgress(0, "");
        for (long offset = 1; offset < 3_000; offset += 2) {
            home.add(offset, offset);
        }
        assertThat(home.text()).isEmpty();
    }

    @Test
    void theMetadataOfAnotherClientNamesNoLetters() {
        RedriveProgress progress = new RedriveProgress(3, "7,reset by anna");

        assertThat(progress.contains(2)).isTrue();
        assertThat(progress.contains(7)).isFalse();
    }
}
