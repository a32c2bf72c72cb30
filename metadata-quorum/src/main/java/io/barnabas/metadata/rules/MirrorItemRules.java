package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.ArrayList;
import java.util.List;

/** Applies the users, ACLs, quotas and group settings that a link brings. */
final class MirrorItemRules {

    private MirrorItemRules() {}

    static Outcome apply(MetadataImage image, Link link, LinkCommand.MirrorItems command, long index) {
        if (link.state() != Link.State.ACTIVE) {
            return LinkRules.wrongState(link, "synchronized");
        }
        LinkCommand.ItemChanges changes = command.changes();
        List<MetadataCommand> steps = new ArrayList<>(changes.groupSettings());
        steps.add(new MetadataCommand.ChangeUsers(changes.users()));
        steps.add(new MetadataCommand.ChangeQuotas(changes.quotas()));
        // New rules make every fetch session check its permissions again.
        if (!changes.addedAcls().isEmpty() || !changes.removedAcls().isEmpty()) {
            steps.add(new MetadataCommand.ChangeAccessRules(changes.addedAcls(), changes.removedAcls()));
        }
        MetadataImage next = image.withLink(link.withItems(command.claimed(), command.released()));
        for (MetadataCommand step : steps) {
            Outcome outcome = MetadataRules.apply(next, step, index);
            if (!(outcome instanceof Outcome.Changed changed)) {
                return outcome;
            }
            next = changed.image();
        }
        return LinkRules.done(next);
    }
}
