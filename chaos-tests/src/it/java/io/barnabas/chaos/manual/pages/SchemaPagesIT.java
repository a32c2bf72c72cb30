package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the pages about registering, changing, enforcing and importing schemas. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class SchemaPagesIT {

    @Test
    @TestsPage({
        "use/schemas.md#register-a-schema",
        "use/schemas.md#change-a-schema",
        "use/schemas.md#reject-records-without-a-schema"
    })
    void aSchemaIsRegisteredChangedAndEnforced(Site site) throws IOException {
        site.cluster("node1");
        Machine node = site.machine("node1");
        node.run("barnabas topic create orders");

        Walk register = site.open("use/schemas.md#register-a-schema");
        node.write("order.avsc", register.file("json"));
        register.restOn("node1");

        Walk change = site.open("use/schemas.md#change-a-schema");
        node.write("order.avsc", change.file("json"));
        change.restOn("node1");

        Walk validate = site.open("use/schemas.md#reject-records-without-a-schema");
        validate.next("config set").on("node1");
        node.run("echo '{\"id\": 2, \"item\": \"coffee\"}' | barnabas produce orders --schema orders-value");
        validate.next("plain text").exits(1).on("node1");

        assertThat(node.run("barnabas partition tail orders --from beginning --no-follow --decode"))
                .contains("tea", "coffee")
                .doesNotContain("plain text");
    }

    @Test
    @TestsPage("use/schemas.md#import-schemas-from-another-registry")
    void importedSchemasKeepTheirIds(Site site) throws IOException {
        // A Barnabas node stands in for the other registry.
        site.cluster("old-kafka");
        site.machine("old-kafka").run("""
                echo '"string"' >key.avsc
                echo '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}' >order.avsc
                barnabas schema register orders-value order.avsc
                barnabas schema register orders-key key.avsc
                """);
        site.cluster("node1");

        site.open("use/schemas.md#import-schemas-from-another-registry").restOn("node1");

        assertThat(site.machine("node1")
                        .run("curl --silent --fail http://127.0.0.1:9090/schema-registry/schemas/ids/1"))
                .contains("Order");
    }
}
