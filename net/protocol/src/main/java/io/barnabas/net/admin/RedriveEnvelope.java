package io.barnabas.net.admin;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.message.share.RedriveBatch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

/** The letters of a redrive as JSON, and their records in a second field. */
final class RedriveEnvelope extends JsonEnvelope<RedriveBatch, RedriveBatch.Outcome> {

    /** A further batch, with the size of its records. */
    record Further(RedriveBatch.Letters letters, int bytes) {}

    RedriveEnvelope() {
        super(RedriveBatch.class, RedriveBatch.Outcome.class);
    }

    @Override
    public void writeRequest(RedriveBatch request, Field to) {
        to.putJson(request.letters());
        Tags.REDRIVEN_RECORDS.put(to.message(), Utils.toArray(request.records()));
        if (!request.more().isEmpty()) {
            new Field(Tags.MORE_REDRIVEN_LETTERS, to.message())
                    .putJson(request.more().stream()
                            .map(batch ->
                                    new Further(batch.letters(), batch.records().remaining()))
                            .toList());
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            request.more().forEach(batch -> records.writeBytes(Utils.toArray(batch.records())));
            Tags.MORE_REDRIVEN_RECORDS.put(to.message(), records.toByteArray());
        }
    }

    @Override
    public RedriveBatch readRequest(Field from) {
        RedriveBatch.Letters letters = from.json(RedriveBatch.Letters.class).orElseThrow(Field::unreadable);
        byte[] records = Tags.REDRIVEN_RECORDS.bytes(from.message()).orElseThrow(Field::unreadable);
        try {
            return new RedriveBatch(letters, ByteBuffer.wrap(records), more(from.message()));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static List<RedriveBatch> more(ApiMessage message) {
        ByteBuffer records =
                ByteBuffer.wrap(Tags.MORE_REDRIVEN_RECORDS.bytes(message).orElse(new byte[0]));
        List<RedriveBatch> more = new ArrayList<>();
        for (Further further : new Field(Tags.MORE_REDRIVEN_LETTERS, message)
                .json(Further[].class)
                .orElse(new Further[0])) {
            if (further == null
                    || further.letters() == null
                    || further.bytes() < 0
                    || further.bytes() > records.remaining()) {
                throw Field.unreadable();
            }
            byte[] batch = new byte[further.bytes()];
            records.get(batch);
            more.add(new RedriveBatch(further.letters(), ByteBuffer.wrap(batch)));
        }
        return more;
    }
}
