package io.barnabas.net.admin;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.message.share.RedriveBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Utils;

/** The letters of a redrive as JSON, and their records in a second field. */
final class RedriveEnvelope extends JsonEnvelope<RedriveBatch, RedriveBatch.Outcome> {

    RedriveEnvelope() {
        super(RedriveBatch.class, RedriveBatch.Outcome.class);
    }

    @Override
    public void writeRequest(RedriveBatch request, Field to) {
        to.putJson(request.letters());
        Tags.REDRIVEN_RECORDS.put(to.message(), Utils.toArray(request.records()));
    }

    @Override
    public RedriveBatch readRequest(Field from) {
        return new RedriveBatch(
                from.json(RedriveBatch.Letters.class).orElseThrow(Field::unreadable),
                ByteBuffer.wrap(Tags.REDRIVEN_RECORDS.bytes(from.message()).orElseThrow(Field::unreadable)));
    }
}
