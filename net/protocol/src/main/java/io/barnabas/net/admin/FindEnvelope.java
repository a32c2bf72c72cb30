package io.barnabas.net.admin;

import io.barnabas.net.admin.message.find.FindQuestion;
import io.barnabas.net.admin.message.find.Findings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The format of key searches. A refusal has its HTTP status. */
final class FindEnvelope implements Envelope<FindQuestion, Findings> {

    private static final int OK = 200;

    record Wire(@Nullable Findings findings, int status, String error) {}

    @Override
    public void writeRequest(FindQuestion request, Field to) {
        to.putJson(request);
    }

    @Override
    public FindQuestion readRequest(Field from) {
        return from.json(FindQuestion.class).orElseThrow();
    }

    @Override
    public void writeAnswer(Findings answer, Field to) {
        to.putJson(new Wire(answer, OK, ""));
    }

    @Override
    public void writeRefusal(AdminException refusal, Field request, Field to) {
        to.putJson(new Wire(null, refusal.status(), refusal.reason()));
    }

    @Override
    public Optional<Findings> readAnswer(Field from) {
        return from.json(Wire.class)
                .map(answer -> Optional.ofNullable(answer.findings())
                        .orElseThrow(() -> new AdminException(answer.status(), answer.error())));
    }
}
