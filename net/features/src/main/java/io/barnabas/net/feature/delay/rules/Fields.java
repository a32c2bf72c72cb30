package io.barnabas.net.feature.delay.rules;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Writes and reads fields of variable length: four bytes of length, -1 for null, and the bytes. */
final class Fields {

    private Fields() {}

    static int size(byte @Nullable [] bytes) {
        return Integer.BYTES + (bytes == null ? 0 : bytes.length);
    }

    static int size(String text) {
        return Integer.BYTES + Utils.utf8(text).length;
    }

    static void put(ByteBuffer out, byte @Nullable [] bytes) {
        if (bytes == null) {
            out.putInt(-1);
        } else {
            out.putInt(bytes.length).put(bytes);
        }
    }

    static void put(ByteBuffer out, String text) {
        put(out, Utils.utf8(text));
    }

    static byte @Nullable [] bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    static String text(ByteBuffer in) {
        byte[] bytes = bytes(in);
        return bytes == null ? "" : Utils.utf8(bytes);
    }
}
