package io.barnabas.net.admin;

import io.barnabas.net.admin.message.TableMessages.Erase;
import io.barnabas.net.admin.message.TableMessages.EraseStatus;

/** The request of {@code table erase}. The audit trail gets the one that stores the erasure, without its key. */
final class TableEraseEnvelope extends JsonEnvelope<Erase, EraseStatus> {
    TableEraseEnvelope() {
        super(Erase.class, EraseStatus.class);
    }

    @Override
    public String arguments(Erase request) {
        return request.toString();
    }

    @Override
    public boolean isDryRun(Erase request) {
        return request.dryRun() || request.ends() == null;
    }

    @Override
    public boolean wasDryRun(EraseStatus answer) {
        return answer.result() == null;
    }
}
