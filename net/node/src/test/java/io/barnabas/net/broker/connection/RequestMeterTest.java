package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.node.AllFeatures;
import io.barnabas.seeds.HeapSize;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestMeterTest {

    private static final long MEGABYTE = 1 << 20;

    private static ByteBuffer bytes(ApiMessage message, int version) {
        return MessageUtil.toByteBufferAccessor(message, (short) version).buffer();
    }

    private static MetadataRequestData names(int count) {
        MetadataRequestData request = new MetadataRequestData();
        for (int i = 0; i < count; i++) {
            request.topics().add(new MetadataRequestTopic().setName(""));
        }
        return request;
    }

    @Test
    void theSmallestElementsTakeNoMoreHeapThanIsCounted() {
        RequestMeter meter = new RequestMeter(bytes(names(1_000), 9), MEGABYTE, false);
        MetadataRequestData request = new MetadataRequestData(meter, (short) 9);

        assertThat(HeapSize.of(request)).isLessThan(meter.used());
    }

    @Test
    void twoBytesThatBecomeAHundredCountAsAHundred() {
        RequestMeter meter = new RequestMeter(bytes(names(10_000), 9), MEGABYTE * 100, false);
        new MetadataRequestData().read(meter, (short) 9);
        assertThat(meter.used()).isBetween(600_000L, 1_500_000L);
    }

    @Test
    void inputThatWouldExceedTheLimitIsNotRead() {
        RequestMeter meter = new RequestMeter(bytes(names(100_000), 9), MEGABYTE, false);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new MetadataRequestData().read(meter, (short) 9))
                .withMessageContaining("more than 1048576 bytes of memory");
    }

    @Test
    void roomForAListIsCountedBeforeItIsMade() {
        // A list of as many elements as bytes follow, which would take eight times their memory at once.
        ByteBuffer lie = ByteBuffer.allocate(10 << 20);
        lie.putInt(0, (10 << 20) - 4);
        RequestMeter meter = new RequestMeter(lie, MEGABYTE, false);
        assertThatIllegalArgumentException().isThrownBy(() -> new MetadataRequestData().read(meter, (short) 4));
    }

    @Test
    void listsInHashCollectionsAreNotReadWhenTheirElementsMayAllCollide() {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        for (int i = 0; i < 20_000; i++) {
            // Equal ones are told apart by their place only; adding them one by one here would take as long.
            request.topicData().add(new TopicProduceData().setName("topic-" + i));
        }
        RequestMeter meter = new RequestMeter(bytes(request, 9), 100 * MEGABYTE, true);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ProduceRequestData().read(meter, (short) 9))
                .withMessageContaining("list of 20001");
    }

    @Test
    void everyRequestWithHashCollectionsIsKnown(@TempDir Path directory) {
        try (FakeBroker broker = new FakeBroker(directory)) {
            for (Api<?, ?> api : AllFeatures.apis(broker).served()) {
                ApiKeys key = api.key();
                assertThat(RequestDecoder.HASHED.contains(key))
                        .as("%s is in RequestDecoder.HASHED", key)
                        .isEqualTo(
                                hasHashCollection(key.messageType.newRequest().getClass(), new HashSet<>()));
            }
        }
    }

    private static boolean hasHashCollection(Class<?> message, Set<Class<?>> seen) {
        if (!seen.add(message)) {
            return false;
        }
        for (Field field : message.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            if (ImplicitLinkedHashCollection.class.isAssignableFrom(field.getType())) {
                return true;
            }
            if (Collection.class.isAssignableFrom(field.getType())
                    && field.getGenericType() instanceof ParameterizedType list) {
                Type element = list.getActualTypeArguments()[0];
                if (element instanceof Class<?> type
                        && type.getName().startsWith("org.apache.kafka.common.message")
                        && hasHashCollection(type, seen)) {
                    return true;
                }
            }
        }
        return false;
    }
}
