package io.barnabas.net.feature.tier;

import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.broker.objectstore.StorageLayout;
import java.util.List;

/** Reports that two copies of a cluster claim one directory in the remote storage. */
final class OwnershipFindings {

    private static final String SEE = ". See " + StorageLayout.CLONES_PAGE;

    private OwnershipFindings() {}

    static List<Finding> of(MetadataImage image) {
        if (StorageLayout.url(image).isEmpty()) {
            return List.of();
        }
        StorageClaim claim = StorageLayout.claim(image);
        String directory = "the directory " + claim.storageId() + " in the remote storage";
        return switch (claim.phase()) {
            case StorageClaim.Owner _
            when claim.last().wasImplied() ->
                List.of(Finding.of(
                        Severity.WARNING,
                        Finding.Kind.REMOTE_STORAGE,
                        "After the upgrade, uploads and backups wait until no other copy of this cluster has used "
                                + directory + " for "
                                + Math.ceilDiv(claim.last().msUntilSilent(0), 1_000)
                                + " s. Clients are served meanwhile.",
                        "Wait. The failures of uploads and backups with this cause end by themselves"));
            case StorageClaim.Owner(List<String> objectors) ->
                objectors.isEmpty()
                        ? List.of()
                        : List.of(Finding.of(
                                Severity.WARNING,
                                Finding.Kind.STORAGE_OBJECTION,
                                "Another copy of this cluster, at " + String.join(" and at ", objectors)
                                        + ", claims " + directory
                                        + ". This cluster owns it, but deletes nothing there until you decide.",
                                "If this cluster is the original, stop the other and run 'barnabas storage take-over'. If this cluster is the clone, run 'barnabas storage fork'"
                                        + SEE));
            case StorageClaim.Overtaken(StorageClaim.Conflict conflict, var _) ->
                List.of(Finding.of(
                        Severity.ERROR,
                        Finding.Kind.STORAGE_OVERTAKEN,
                        "Another copy of this cluster, at " + conflict.ownerNodes()
                                + (conflict.wasRunning()
                                        ? ", has taken " + directory + " while this cluster was running."
                                        : ", has used " + directory
                                                + " since this cluster last ran, so these disks may be clones or old copies."
                                                + " Tiered partitions whose uploads are ahead of their logs accept no writes.")
                                + " Nothing is uploaded or backed up, and records stay on the disks.",
                        "If this cluster replaces the other, run 'barnabas storage take-over'. If this cluster is the clone, run 'barnabas storage fork'"
                                + SEE));
            case StorageClaim.Taking _, StorageClaim.Settling _ -> List.of(unfinished("take-over", directory));
            case StorageClaim.Forking _ -> List.of(unfinished("fork", directory));
        };
    }

    private static Finding unfinished(String command, String directory) {
        return Finding.of(
                Severity.WARNING,
                Finding.Kind.REMOTE_STORAGE,
                "Uploads wait for the " + command + " of " + directory + ".",
                "'barnabas storage " + command + "' waits for it, and shows what holds it up");
    }
}
