package io.barnabas.net.feature.schema;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import java.util.ArrayList;
import java.util.List;

/** Reports a {@code _schemas} with unfit settings, which an earlier release or the source of a copy may have given it. */
final class SchemaFindings {

    private SchemaFindings() {}

    static List<Finding> of(MetadataImage image) {
        List<Finding> findings = new ArrayList<>();
        image.topic(TopicNames.SCHEMAS).ifPresent(topic -> {
            if (!SchemasTopic.isCompacted(topic)) {
                findings.add(unfit(
                        "lacks cleanup.policy=compact: schemas may have expired, and the registry may refuse changes.",
                        "Run 'barnabas config set topic:_schemas cleanup.policy=compact'. If it is a mirror topic,"
                                + " change the setting at the source"));
            }
            if (SchemasTopic.isDeletable(topic)) {
                findings.add(unfit(
                        "can be deleted, with all schemas.",
                        "Protect it with 'barnabas config set topic:_schemas " + SchemasTopic.DELETE_ENABLE
                                + "=false'"));
            }
        });
        return findings;
    }

    private static Finding unfit(String problem, String advice) {
        return new Finding(
                Severity.WARNING,
                Finding.Kind.INTERNAL_TOPIC_UNFIT,
                "The internal topic _schemas " + problem,
                advice,
                List.of(),
                List.of(TopicNames.SCHEMAS + ":0"));
    }
}
