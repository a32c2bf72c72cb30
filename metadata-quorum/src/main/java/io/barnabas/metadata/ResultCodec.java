package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.codec.Tag;
import java.util.Arrays;
import java.util.Optional;

/** Encodes the result of a command as the bytes of Raft's reply, and decodes it. */
final class ResultCodec {

    private static final RecordCodec<Result> CODEC = new RecordCodec<>(Result.class, StoredForms.ALL);

    private ResultCodec() {}

    /** A reply or a refusal. */
    record Result(@Tag(1) long index, @Tag(6) Optional<Refused> refused, Optional<CommandReply> reply) {}

    record Refused(@Tag(1) String reason, @Tag(2) String message) {}

    static byte[] encode(Outcome outcome, long index) {
        return CODEC.encode(
                switch (outcome) {
                    case Outcome.Changed changed -> new Result(index, Optional.empty(), Optional.of(changed.reply()));
                    case Outcome.Refused refused ->
                        new Result(
                                index,
                                Optional.of(new Refused(refused.reason().name(), refused.message())),
                                Optional.empty());
                });
    }

    static CommandResult decode(byte[] bytes) throws InvalidProtocolBufferException {
        Result result = CODEC.decode(bytes);
        if (result.refused().isPresent()) {
            Refused refused = result.refused().get();
            return new CommandResult.Refused(reason(refused.reason()), refused.message());
        }
        return new CommandResult.Accepted(
                result.reply()
                        .orElseThrow(() ->
                                new InvalidProtocolBufferException("the response of the metadata quorum is empty")),
                result.index());
    }

    /**
     * Returns the refusal of that name. A leader of a newer release may have reasons unknown to this one; the message
     * explains them.
     */
    private static Refusal reason(String name) {
        return Arrays.stream(Refusal.values())
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElse(Refusal.INVALID_REQUEST);
    }
}
