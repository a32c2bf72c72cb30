package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the users, ACLs, quotas, spaces and group settings that a link brings. */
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
        Spaces spaces = next.spaces();
        for (String prefix : changes.removedSpaces()) {
            spaces = spaces.without(prefix);
        }
        for (Space space : changes.spaces()) {
            Optional<String> error = SpaceRules.validationError(spaces.without(space.prefix()), space.prefix(), space);
            if (error.isPresent()) {
                return LinkRules.invalid(error.get());
            }
            spaces = spaces.with(space);
        }
        next = next.withSpaces(spaces);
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
