package io.barnabas.log.compact;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SipHashTest {

    /** As in the reference vectors, the bytes of the secret and of the message count up from 0. Bouncy Castle gave the hashes. */
    @ParameterizedTest
    @CsvSource({
        "0, a3817f04ba25a8e66df67214c7550293",
        "1, da87c1d86b99af44347659119b22fc45",
        "7, a1f1ebbed8dbc153c0b84aa61ff08239",
        "8, 3b62a9ba6258f5610f83e264f31497b4",
        "9, 264499060ad9baabc47f8b02bb6d71ed",
        "15, 5493e99933b0a8117e08ec0f97cfc3d9",
        "16, 6ee2a4ca67b054bbfd3315bf85230577",
        "63, 5150d1772f50834a503e069a973fbd7c",
        "300, ce005a406d14b36d5386b5f7a7e1b311"
    })
    void givesTheKnownHashWhereverAMessageIsSplit(int length, String expected) {
        byte[] message = new byte[length];
        for (int i = 0; i < length; i++) {
            message[i] = (byte) i;
        }
        SipHash hash = new SipHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L);
        for (int split = 0; split <= length; split++) {
            hash.take(message, 0, split);
            hash.take(message, split, length - split);
            SipHash.Value value = hash.finish();

            ByteBuffer bytes =
                    ByteBuffer.wrap(HexFormat.of().parseHex(expected)).order(ByteOrder.LITTLE_ENDIAN);
            assertThat(value).isEqualTo(new SipHash.Value(bytes.getLong(), bytes.getLong()));
        }
    }
}
