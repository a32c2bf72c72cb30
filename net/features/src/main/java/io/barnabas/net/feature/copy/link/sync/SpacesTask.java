package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.SpaceRules;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.net.feature.copy.mirror.rules.ItemPlan;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Mirrors the spaces of a source that runs Barnabas. */
record SpacesTask(Standby standby, Set<String> echoed) {

    void run(SyncRound round, SpaceMessages.All answer) {
        Spaces here = standby.image().spaces();
        Set<String> owned = standby.owned(ItemKind.SPACE);
        Set<String> untouched = new HashSet<>(ItemKind.SPACE.names(echoed));
        Map<String, Space> source = new HashMap<>();
        Spaces own = new Spaces(here.byPrefix().minusAll(owned));
        for (SpaceMessages.Definition definition : answer.definitions()) {
            Space space = definition.toSpace();
            source.put(space.prefix(), space);
            Optional<String> obstacle = standby.image().has(FeatureLevels.Feature.SPACES)
                    ? SpaceRules.validationError(own.without(space.prefix()), space.prefix(), space)
                    : Optional.of("its upgrade is not finished");
            obstacle.filter(_ -> untouched.add(space.prefix()))
                    .ifPresent(reason -> round.problems()
                            .add(
                                    Kind.NOT_MIRRORED,
                                    "These spaces cannot exist in this cluster (" + reason + ")",
                                    space.prefix(),
                                    "Resolve that here."));
        }
        if (!answer.isComplete()) {
            owned.stream().filter(prefix -> !source.containsKey(prefix)).forEach(untouched::add);
        }
        ItemPlan plan = round.plan("spaces", source, here.byPrefix(), owned, untouched);
        // A space that has gone may overlap a new one.
        standby.apply(
                ItemKind.SPACE,
                plan,
                Comparator.comparing(source::containsKey),
                names -> LinkCommand.ItemChanges.ofSpaces(
                        names.stream().map(source::get).filter(Objects::nonNull).toList(),
                        names.stream().filter(plan.removed()::contains).toList()));
        plan.conflicts()
                .forEach(prefix -> round.problems()
                        .add(
                                Kind.NOT_MIRRORED,
                                "These spaces were created in this cluster, and keep their own limits",
                                prefix,
                                "To mirror a space, delete it here with 'barnabas space delete'."));
    }
}
