package io.barnabas.net.feature.console;

import io.barnabas.net.broker.http.UserQuotas;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.schema.SchemaRegistry;
import java.util.concurrent.Semaphore;

/**
 * The parts that all HTTP pages share which read or write records for a user.
 *
 * @param largeRecords lets one request at a time hold a large record
 */
public record RecordAccess(AccessControl control, SchemaRegistry schemas, UserQuotas quotas, Semaphore largeRecords) {

    public RecordAccess(AccessControl control, SchemaRegistry schemas, ClientQuotas quotas) {
        this(control, schemas, new UserQuotas(quotas), new Semaphore(1, true));
    }
}
