package io.barnabas.net.feature.schema;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.schema.format.SchemaChanges;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.RegistryException;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/** The page that shows what changed between two schemas, and whether each reads the records of the other. */
final class SchemaChangesPage implements Page {
    static final String PATH = "/api/v1/schema-changes";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final SchemaRegistry registry;
    private final AccessControl control;

    /** Bounds the memory and the processors that comparisons take. */
    private final Semaphore comparing = new Semaphore(1, true);

    SchemaChangesPage(SchemaRegistry registry, AccessControl control) {
        this.registry = registry;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException {
        String subject = request.query("subject").orElse("");
        SchemaId from = id(request, "from");
        SchemaId to = id(request, "to");
        ReadableSchemas schemas = new ReadableSchemas(registry, request.access(control), false);
        comparing.acquire();
        try {
            return Reply.json(JSON.writeValueAsString(
                    SchemaChanges.between(schemas.require(from, subject), schemas.require(to, subject))));
        } catch (RegistryException e) {
            throw new RefusedException(e.error().status(), Causes.message(e));
        } finally {
            comparing.release();
        }
    }

    private static SchemaId id(PageRequest request, String name) throws RefusedException {
        long id = request.number(name, -1);
        if (id < 0 || id > Integer.MAX_VALUE) {
            throw new RefusedException(400, "specify the schemas by their ids: ?from=ID&to=ID");
        }
        return new SchemaId.Numeric((int) id);
    }
}
