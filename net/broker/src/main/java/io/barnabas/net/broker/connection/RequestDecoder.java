package io.barnabas.net.broker.connection;

import io.barnabas.net.frame.ArrivedFrame;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Decodes a request from a frame. */
final class RequestDecoder {

    private static final int KEY_AND_VERSION_BYTES = 4;

    /** Requests whose generated classes keep lists in hash collections. */
    static final Set<ApiKeys> HASHED = EnumSet.of(
            ApiKeys.PRODUCE,
            ApiKeys.JOIN_GROUP,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.ALTER_REPLICA_LOG_DIRS,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.END_QUORUM_EPOCH);

    /** The decoded size up to which a request is not counted beside its frame. */
    private static final int USUAL = 16 << 10;

    private final ApiTable apis;
    private final long maxDecodedBytes;

    /** @param maxDecodedBytes the most memory that a decoded request may take, beside its record batches */
    RequestDecoder(ApiTable apis, long maxDecodedBytes) {
        this.apis = apis;
        this.maxDecodedBytes = maxDecodedBytes;
    }

    /** The frame has no request that this node serves; the connection ends. */
    static final class BadRequestException extends Exception {
        private static final long serialVersionUID = 1L;

        BadRequestException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** Decodes a request. Its record batches are slices of the frame's bytes until they are stored. */
    DecodedRequest decode(ArrivedFrame frame) throws BadRequestException {
        byte[] bytes = frame.bytes();
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        if (bytes.length < KEY_AND_VERSION_BYTES) {
            throw new BadRequestException("a frame of " + bytes.length + " bytes has no header", null);
        }
        short key = buffer.getShort(0);
        short version = buffer.getShort(2);
        Optional<Api<?, ?>> api = apis.find(key);
        if (api.isEmpty()) {
            throw new BadRequestException("API key " + key + " (version " + version + ") is not supported", null);
        }
        try {
            return decode(api.get(), version, frame, buffer);
        } catch (RuntimeException e) {
            // The generated readers throw various exceptions: for short buffers, bad lengths, unknown tags.
            throw new BadRequestException(
                    "not a readable " + api.get().key() + " request of version " + version + ": " + e, e);
        }
    }

    /** Reads a frame that is a bare SASL token and no request, as if it had come in a SaslAuthenticate request. */
    DecodedRequest token(ArrivedFrame frame) {
        return new DecodedRequest(
                apis.find(ApiKeys.SASL_AUTHENTICATE.id).orElseThrow(),
                (short) 0,
                0,
                null,
                new SaslAuthenticateRequestData().setAuthBytes(frame.bytes()),
                frame.bytes().length,
                frame.memory(),
                true);
    }

    private DecodedRequest decode(Api<?, ?> api, short version, ArrivedFrame frame, ByteBuffer buffer)
            throws BadRequestException {
        boolean unknownApiVersions = api.key() == ApiKeys.API_VERSIONS && !api.serves(version);
        boolean isListOffsetsV0 = ListOffsetsV0.is(api.key().id, version);
        if (!api.serves(version) && !unknownApiVersions && !isListOffsetsV0) {
            throw new BadRequestException(
                    api.key() + " version " + version + " is not supported; expected " + api.minVersion() + " to "
                            + api.maxVersion(),
                    null);
        }
        // The client id stands at the same place in header versions 1 and 2, which suffices to answer an ApiVersions
        // request of a future version (KIP-511).
        short headerVersion = unknownApiVersions ? 1 : api.key().requestHeaderVersion(version);
        RequestMeter readable = new RequestMeter(buffer, maxDecodedBytes, HASHED.contains(api.key()));
        RequestHeaderData header = new RequestHeaderData(readable, headerVersion);
        ApiMessage message;
        if (unknownApiVersions) {
            message = new ApiVersionsRequestData();
        } else if (isListOffsetsV0) {
            message = ListOffsetsV0.read(readable);
        } else {
            message = api.key().messageType.newRequest();
            // Bytes after the body are ignored, as Kafka does; some clients leave padding there.
            message.read(readable, version);
        }
        if (readable.used() > USUAL) {
            frame.memory().add(readable.used());
        }
        return new DecodedRequest(
                api,
                version,
                header.correlationId(),
                header.clientId(),
                message,
                frame.bytes().length,
                frame.memory(),
                false);
    }
}
