package io.barnabas.net.admin.message.find;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.junit.jupiter.api.Test;

class KeyFormatTest {

    @Test
    void numbersAreAsKafkasSerializersWriteThem() {
        assertThat(KeyFormat.SHORT.bytes("-2")).contains(new ShortSerializer().serialize("", (short) -2));
        assertThat(KeyFormat.INT.bytes("-4711")).contains(new IntegerSerializer().serialize("", -4711));
        assertThat(KeyFormat.LONG.bytes("4711")).contains(new LongSerializer().serialize("", 4711L));
        assertThat(KeyFormat.FLOAT.bytes("-1.5")).contains(new FloatSerializer().serialize("", -1.5f));
        assertThat(KeyFormat.DOUBLE.bytes("0.1")).contains(new DoubleSerializer().serialize("", 0.1));
    }

    @Test
    void bytesAreTakenAsToolsPrintThem() {
        byte[] bytes = {(byte) 0xfb, (byte) 0xff};

        assertThat(KeyFormat.HEX.bytes("0xFBff")).contains(bytes);
        assertThat(KeyFormat.HEX.bytes("fb ff")).contains(bytes);
        assertThat(KeyFormat.BASE64.bytes("+/8=")).contains(bytes);
        assertThat(KeyFormat.BASE64.bytes("-_8")).contains(bytes);
        assertThat(KeyFormat.AUTO.bytes("base64:+/8=")).contains(bytes);
        assertThat(KeyFormat.TEXT.bytes("base64:+/8=").orElseThrow()).hasSize(11);
    }

    @Test
    void aKeyOfAnotherFormatIsRefused() {
        assertThatThrownBy(() -> KeyFormat.INT.bytes("3000000000"))
                .hasMessage("'3000000000' is not a valid key of the format int");
    }
}
