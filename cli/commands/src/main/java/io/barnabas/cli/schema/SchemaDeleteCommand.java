package io.barnabas.cli.schema;

import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.schema.rules.RegistryError;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that deletes a subject or one of its versions. */
@Command(
        name = "delete",
        description = {
            "Delete a subject or one of its versions.",
            "Records that were written with a deleted schema stay readable, unless --permanent is given."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas schema delete orders-value --version 3",
            "  barnabas schema delete orders-value --permanent"
        })
final class SchemaDeleteCommand implements Runnable {

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private VersionOption version;

    @Parameters(paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Option(
            names = "--permanent",
            description = "Permanently remove the schemas, including soft-deleted versions. Requires"
                    + " confirmation, or --yes without a terminal.")
    private boolean permanent;

    @Override
    public void run() {
        report.run(confirmation, this::delete);
    }

    private void delete() {
        PrintWriter out = report.messages();
        try (RegistryClient client = registry.open(cluster)) {
            // By its number, since "latest" means another version after the first of two deletions.
            Optional<VersionRef> one = version.of(subject)
                    .map(named -> new VersionRef(
                            subject,
                            client.get(named.pathWithDeleted()).path("version").asText()));
            String path = one.map(VersionRef::path).orElse(RegistryClient.subject(subject));
            String what = one.map(named -> "version " + named.version() + " of " + subject)
                    .orElseGet(() -> subject + " with "
                            + Counts.of(
                                    client.get(path + "/versions?deleted=true").size(), "version"));
            if (permanent && !confirmation.isDryRun()) {
                confirmation.requireWord(subject, List.of(loss(what)));
            } else if (!confirmation.proceed(() -> preview(client, path, what))) {
                return;
            }
            if (!softDelete(client, path) && !permanent) {
                out.println("Already soft-deleted: " + what + "; use --permanent to remove it permanently");
            } else if (permanent) {
                purge(client, path);
                out.println("Permanently deleted " + what);
            } else {
                out.println("Deleted " + what + "; records that were written with it stay readable");
            }
        }
    }

    private String loss(String what) {
        return permanent
                ? "This permanently removes " + what
                        + ". Records that refer to a removed schema can no longer be decoded."
                : "This deletes " + what
                        + ". Producers no longer find it; records that were written with it stay readable.";
    }

    /** Has the registry make the checks of the deletion. The request is a GET, so no registry can take it for the deletion. */
    private List<String> preview(RegistryClient client, String path, String what) {
        try {
            client.get("/v1/deletable" + path + "?permanent=" + permanent);
        } catch (RegistryRefusal e) {
            if (isSoftDeleted(e)) {
                return List.of();
            }
            if (!e.is(RegistryError.NO_SUCH_PATH)) {
                throw e;
            }
            return List.of(loss(what), "This registry cannot check in advance whether it would reject the deletion.");
        }
        return List.of(loss(what));
    }

    private static boolean isSoftDeleted(RegistryRefusal refusal) {
        return refusal.is(RegistryError.SUBJECT_SOFT_DELETED) || refusal.is(RegistryError.VERSION_SOFT_DELETED);
    }

    /** Returns false when it was soft-deleted before. */
    private static boolean softDelete(RegistryClient client, String path) {
        try {
            client.delete(path);
            return true;
        } catch (RegistryRefusal e) {
            if (isSoftDeleted(e)) {
                return false;
            }
            throw e;
        }
    }

    private static void purge(RegistryClient client, String path) {
        try {
            client.delete(path + "?permanent=true");
        } catch (RegistryRefusal e) {
            throw new CommandFailedException("it is soft-deleted, but not permanently removed: " + e.getMessage(), e);
        }
    }
}
