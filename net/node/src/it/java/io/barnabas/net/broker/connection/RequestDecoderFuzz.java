package io.barnabas.net.broker.connection;

import io.barnabas.log.MemoryShare;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.RequestDecoder.BadRequestException;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.net.node.AllFeatures;
import io.barnabas.net.testing.Cost;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.UUID;
import java.util.stream.Stream;

/** Whatever is in a client's frame is a request or a bad one, and costs little to read. */
public final class RequestDecoderFuzz {

    private static final int LENGTH_BYTES = 4;
    private static final MemoryShare MEMORY = new MemoryShare("fuzzing", 1);
    private static final FakeBroker BROKER = broker();
    private static final ApiTable APIS = AllFeatures.apis(BROKER);
    private static final RequestDecoder DECODER = new RequestDecoder(APIS, 16 << 20);

    private RequestDecoderFuzz() {}

    private static FakeBroker broker() {
        try {
            return new FakeBroker(Files.createTempDirectory("fuzz"));
        } catch (IOException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** One request of each kind, with the same bytes in every run. */
    public static Stream<byte[]> seeds() {
        TopicInfo topic = BROKER.createTopic(new UUID(7, 7), "topic", 1);
        return APIS.served().stream().map(api -> {
            short version = api.maxVersion();
            byte[] frame =
                    KafkaSocket.frame(api.key(), version, 1, "fuzz", Requests.typical(api.key(), version, topic));
            return Arrays.copyOfRange(frame, LENGTH_BYTES, frame.length);
        });
    }

    /** Jazzer calls it first: classes are loaded then, which costs more than any request. */
    public static void fuzzerInitialize() {
        seeds().forEach(RequestDecoderFuzz::decode);
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, RequestDecoderFuzz::decode);
    }

    private static void decode(byte[] input) {
        ArrivedFrame frame = new ArrivedFrame(input, new HeldMemory(MEMORY, 0));
        try {
            DECODER.decode(frame);
        } catch (BadRequestException e) {
            // The connection ends.
        } finally {
            frame.memory().giveBack();
        }
    }
}
