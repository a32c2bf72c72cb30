package io.barnabas.net.admin;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.message.SetAsideMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The format of the requests about set-aside logs. Record batches and refusals have tags of their own. */
class SetAsideEnvelope<A> implements Envelope<SetAsideMessages.Query, A> {

    private final String action;
    private final Class<A> answerType;

    record Wire(@Nullable String action, List<String> ids, String file, long position) {}

    SetAsideEnvelope(String action, Class<A> answerType) {
        this.action = action;
        this.answerType = answerType;
    }

    @Override
    public String action() {
        return action;
    }

    @Override
    public String actionIn(Field request) {
        return String.valueOf(request.json(Wire.class).orElseThrow().action()).toLowerCase(Locale.ROOT);
    }

    @Override
    public void writeRequest(SetAsideMessages.Query request, Field to) {
        to.putJson(new Wire(action, request.ids(), request.file(), request.position()));
    }

    @Override
    public SetAsideMessages.Query readRequest(Field from) {
        return from.json(SetAsideMessages.Query.class).orElseThrow();
    }

    @Override
    public void writeAnswer(A answer, Field to) {
        to.putJson(answer);
    }

    @Override
    public void writeRefusal(AdminException refusal, Field request, Field to) {
        Tags.SET_ASIDE_REFUSAL.put(to.message(), refusal.reason());
    }

    @Override
    public Optional<A> readAnswer(Field from) {
        requireNoRefusal(from);
        return from.json(answerType);
    }

    private static void requireNoRefusal(Field from) {
        Tags.SET_ASIDE_REFUSAL.text(from.message()).ifPresent(reason -> {
            throw AdminException.refused(reason);
        });
    }

    @Override
    public String arguments(SetAsideMessages.Query request) {
        return String.join(" ", request.ids());
    }

    /** The command checks its permission with a request that names no logs. */
    @Override
    public boolean isDryRun(SetAsideMessages.Query request) {
        return request.ids().isEmpty();
    }

    /** The format of a read, whose batches are not JSON. */
    static final class Read extends SetAsideEnvelope<SetAsideMessages.Batches> {

        Read() {
            super("read", SetAsideMessages.Batches.class);
        }

        @Override
        public void writeAnswer(SetAsideMessages.Batches answer, Field to) {
            to.putJson(answer.content());
            Tags.SET_ASIDE_BATCHES.put(to.message(), Utils.toArray(answer.batches()));
        }

        @Override
        public Optional<SetAsideMessages.Batches> readAnswer(Field from) {
            requireNoRefusal(from);
            ByteBuffer batches =
                    ByteBuffer.wrap(Tags.SET_ASIDE_BATCHES.bytes(from.message()).orElse(new byte[0]));
            return from.json(SetAsideMessages.Part.class).map(part -> new SetAsideMessages.Batches(part, batches));
        }
    }
}
