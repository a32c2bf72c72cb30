package io.barnabas.log.compact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyMapTest {

    @Test
    void isAMapUntilItIsFull() throws Exception {
        Seeds.run("key map", 20, random -> {
            int slots = 2 + random.nextInt(500);
            try (KeyMap map = KeyMap.of(Long.MAX_VALUE / 2, (long) slots * KeyMap.SLOT + random.nextInt(KeyMap.SLOT))) {
                for (int round = 0; round < 2; round++) {
                    Map<String, Long> model = new HashMap<>();
                    for (long offset = 0; offset < 2_000; offset++) {
                        String key = "k" + random.nextInt(2 * slots);
                        boolean room = model.containsKey(key) || map.room() > 0;
                        assertThat(given(map, key).put(offset)).isEqualTo(room);
                        if (room) {
                            model.put(key, offset);
                        }
                        assertThat(map.size()).isEqualTo(model.size());
                    }
                    assertThat(map.size()).isEqualTo(Math.max(1, Math.min(slots - 1, (int) (slots * 0.9))));
                    for (int i = 0; i < 2 * slots; i++) {
                        assertThat(given(map, "k" + i).newest()).isEqualTo(model.getOrDefault("k" + i, -1L));
                    }
                    map.clear();
                }
            }
        });
    }

    @Test
    void isSizedByItsKeysWhenMemoryIsPlentiful() {
        try (KeyMap map = KeyMap.of(100, 1L << 40)) {
            assertThat(map.room()).isBetween(150L, 152L);
        }
    }

    @Test
    void aKeyMayComeInPieces() {
        try (KeyMap map = KeyMap.of(10, 1_000)) {
            given(map, "key").put(3);
            given(given(map, "k"), "ey");
            assertThat(map.newest()).isEqualTo(3);
            given(map, "dropped").drop();
            assertThat(given(map, "key").newest()).isEqualTo(3);
        }
    }

    @Test
    void keysOfAllLengthsDifferWhereverTheyAreSplit() {
        byte[] zeros = new byte[300];
        try (KeyMap map = KeyMap.of(zeros.length + 1, 1 << 20)) {
            for (int length = 0; length < zeros.length; length++) {
                map.take(zeros, 0, length);
                map.put(length);
            }
            assertThat(map.size()).isEqualTo(zeros.length);

            String key = "a key that is longer than several words of the hash";
            given(map, key).put(1_000);
            for (int split = 0; split <= key.length(); split++) {
                given(given(map, key.substring(0, split)), key.substring(split));
                assertThat(map.newest()).isEqualTo(1_000);
            }
        }
    }

    private static KeyMap given(KeyMap map, String key) {
        byte[] bytes = key.getBytes(UTF_8);
        map.take(bytes, 0, bytes.length);
        return map;
    }
}
