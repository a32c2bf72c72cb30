package io.barnabas.tables.rules;

import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the values that two versions of an Avro schema find in the same bytes. */
public final class AvroReadings {
    private AvroReadings() {}

    /** Whether a row would have the same values in the same columns with either. */
    public static boolean agree(TypedValue newer, TypedValue older) {
        return agree(newer.type(), newer.value(), older.type(), older.value());
    }

    private static boolean agree(DataType newType, @Nullable Object newer, DataType oldType, @Nullable Object older) {
        if (newer == null || older == null) {
            return newer == null && older == null;
        } else if (newType instanceof DataType.Struct newStruct && oldType instanceof DataType.Struct oldStruct) {
            return agree(newStruct, (Object[]) newer, oldStruct, (Object[]) older);
        } else if (newType instanceof DataType.ListOf newList && oldType instanceof DataType.ListOf oldList) {
            List<?> items = (List<?>) newer;
            List<?> others = (List<?>) older;
            return items.size() == others.size()
                    && IntStream.range(0, items.size())
                            .allMatch(i -> agree(newList.element(), items.get(i), oldList.element(), others.get(i)));
        } else if (newType instanceof DataType.MapOf newMap && oldType instanceof DataType.MapOf oldMap) {
            Map<?, ?> entries = (Map<?, ?>) newer;
            Map<?, ?> others = (Map<?, ?>) older;
            return entries.keySet().equals(others.keySet())
                    && entries.keySet().stream()
                            .allMatch(key -> agree(newMap.value(), entries.get(key), oldMap.value(), others.get(key)));
        } else if (newType == Scalar.LONG && oldType == Scalar.INT) {
            return newer.equals(((Integer) older).longValue());
        }
        return (newType.equals(oldType) || newer instanceof BigDecimal) && newer.equals(older);
    }

    private static boolean agree(DataType.Struct newType, Object[] newer, DataType.Struct oldType, Object[] older) {
        long unmatched = Arrays.stream(older).filter(Objects::nonNull).count();
        for (int i = 0; i < newer.length; i++) {
            if (newer[i] != null) {
                Field field = newType.fields().get(i);
                int old = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                        .mapToInt(oldType::indexOf)
                        .filter(position -> position >= 0)
                        .findFirst()
                        .orElse(-1);
                if (old < 0
                        || !agree(
                                field.type(),
                                newer[i],
                                oldType.fields().get(old).type(),
                                older[old])) {
                    return false;
                }
                unmatched--;
            }
        }
        return unmatched == 0;
    }
}
