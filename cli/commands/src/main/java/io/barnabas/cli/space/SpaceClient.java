package io.barnabas.cli.space;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Spelling;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Reads and changes the spaces of a cluster. */
public record SpaceClient(AdminApiClient client) {

    /** Returns the spaces; empty for a cluster that does not support them. */
    public Optional<SpaceMessages.All> find(boolean withUse) {
        try {
            return Optional.of(client.ask(AdminApis.SPACE_LIST, new SpaceMessages.Query(withUse)));
        } catch (CommandFailedException e) {
            if (e.getCause() instanceof AdminException refusal && refusal.isUnsupported()
                    || e.isCausedBy(UnsupportedVersionException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    Definition require(String prefix) {
        List<Definition> all =
                client.ask(AdminApis.SPACE_LIST, new SpaceMessages.Query(false)).definitions();
        return all.stream()
                .filter(space -> space.prefix().equals(prefix))
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("there is no space '" + prefix + "'"
                        + Spelling.suggestion(
                                prefix, all.stream().map(Definition::prefix).toList())));
    }

    /** Returns the space as it is stored. */
    Definition put(@Nullable Definition expected, Definition wanted) {
        return Objects.requireNonNull(
                client.ask(AdminApis.SPACE_REPLACE, new SpaceMessages.Replace(wanted.prefix(), expected, wanted, false))
                        .wanted());
    }

    /** Creates, changes or deletes a space, and returns the reason if the cluster refuses that. */
    public Optional<String> refusal(@Nullable Definition expected, @Nullable Definition wanted, boolean dryRun) {
        try {
            String prefix =
                    Objects.requireNonNull(wanted == null ? expected : wanted).prefix();
            client.ask(AdminApis.SPACE_REPLACE, new SpaceMessages.Replace(prefix, expected, wanted, dryRun));
            return Optional.empty();
        } catch (CommandFailedException e) {
            if (e.getCause() instanceof AdminException) {
                return Optional.of(Causes.message(e));
            }
            throw e;
        }
    }

    void delete(Definition space, boolean dryRun) {
        client.ask(AdminApis.SPACE_REPLACE, new SpaceMessages.Replace(space.prefix(), space, null, dryRun));
    }

    /** Prints a line for each part of a space. */
    static void print(PrintWriter out, Definition space) {
        space.parts().forEach(part -> out.println("  " + part));
    }
}
