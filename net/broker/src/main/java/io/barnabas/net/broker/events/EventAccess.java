package io.barnabas.net.broker.events;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.security.access.Access;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the events whose content Kafka's requests would refuse to a user who may describe the cluster. Names are not hidden, since
 * DescribeLogDirs, ListGroups and DescribeAcls show them. Stored events name their resource only in their text, so
 * the constants here are a stored format, and must not be reworded.
 */
public final class EventAccess {

    public static final String SETTINGS_OF = " settings of ";
    public static final String TRIMMED = "Trimmed partitions";
    public static final String TOKENS_CREATED = "Created delegation tokens for";

    private static final Pattern RESOURCE = Pattern.compile(SETTINGS_OF + "(topic|group):(.*)", Pattern.DOTALL);

    private EventAccess() {}

    public static boolean shows(Event event, Access access) {
        if (event.kind() == Event.Kind.SETTING) {
            return access.allowsCluster(Operation.DESCRIBE_CONFIGS) && showsSettings(event.text(), access);
        }
        return switch (event.text()) {
            case TRIMMED ->
                event.names().stream().allMatch(name -> access.allowsTopic(Operation.DESCRIBE, name.split(":", 2)[0]));
            case TOKENS_CREATED ->
                event.names().stream()
                        .allMatch(owner -> access.allows(Operation.DESCRIBE_TOKENS, ResourceKind.USER, owner));
            default -> true;
        };
    }

    private static boolean showsSettings(String text, Access access) {
        Matcher resource = RESOURCE.matcher(text);
        if (access.equals(Access.OPEN) || !resource.find()) {
            return true;
        }
        ResourceKind kind = resource.group(1).equals("topic") ? ResourceKind.TOPIC : ResourceKind.GROUP;
        // A name that was shortened could escape its deny ACL.
        return !text.endsWith("...") && access.allows(Operation.DESCRIBE_CONFIGS, kind, resource.group(2));
    }
}
