package io.barnabas.net.feature.space;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.api.topic.TopicSettings;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Spelling;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the settings in a space, which the metadata does not know, and proposes it. Blocks. */
record SpaceChanges(BrokerView broker, Proposals proposals) {

    private static final int MAX_OWNERS = 100;
    private static final int MAX_OWNER_CHARS = 1_000;

    SpaceMessages.Replace replace(SpaceMessages.Replace order) {
        proposals.catchUp().join().require();
        Optional<Space> expected;
        Optional<Space> wanted;
        try {
            // The sender may expect what it has just sent.
            expected = Optional.ofNullable(order.expected())
                    .map(Definition::toSpace)
                    .map(this::withDefaultsOfRanges);
            wanted =
                    Optional.ofNullable(order.wanted()).map(Definition::toSpace).map(this::withDefaultsOfRanges);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(Causes.message(e));
        }
        wanted.flatMap(this::validationError).ifPresent(reason -> {
            throw AdminException.invalid(reason);
        });
        MetadataCommand command = new MetadataCommand.ReplaceSpace(order.prefix(), expected, wanted);
        // The rehearsal also keeps the command from nodes of the previous release.
        proposals.rehearse(command).require();
        if (!order.dryRun()) {
            proposals.propose(command).join().require();
        }
        return new SpaceMessages.Replace(
                order.prefix(), order.expected(), wanted.map(Definition::of).orElse(null), order.dryRun());
    }

    /** A range without a default gets the allowed value that is nearest to the cluster's default. */
    private Space withDefaultsOfRanges(Space space) {
        Map<String, String> defaults = new HashMap<>(space.defaults());
        space.ranges().forEach((key, range) -> {
            if (Space.isTopicSetting(key)) {
                defaults.putIfAbsent(key, Space.Range.text(range.nearest(clusterDefault(key))));
            }
        });
        return new Space(space.prefix(), space.owners(), defaults, space.ranges(), space.totals());
    }

    private double clusterDefault(String key) {
        Setting<?> setting = TopicConfigs.all().get(key);
        if (setting == null) {
            throw new IllegalArgumentException("topics have no setting '" + key + "'"
                    + Spelling.suggestion(
                            key,
                            Stream.concat(
                                            Stream.of(Space.PARTITIONS, Space.REPLICATION_FACTOR),
                                            TopicConfigs.all().keySet().stream())
                                    .toList()));
        }
        if (setting.exactlyIn(Map.of(), broker.nodeSettings().inForce()) instanceof Number number) {
            return number.doubleValue();
        }
        throw new IllegalArgumentException(key + " is not a number, so it cannot have a range");
    }

    private Optional<String> validationError(Space space) {
        if (space.owners().size() > MAX_OWNERS
                || space.owners().stream().anyMatch(owner -> owner.length() > MAX_OWNER_CHARS)) {
            return Optional.of(
                    "a space can have " + MAX_OWNERS + " owners, each with " + MAX_OWNER_CHARS + " characters");
        }
        if (space.defaults().containsKey(Link.FOLLOWS) || space.defaults().containsKey(ScheduleTopics.MARK)) {
            return Optional.of(
                    Link.FOLLOWS + " and " + ScheduleTopics.MARK + " belong to single topics, and cannot be defaults");
        }
        Map<String, String> settings = new HashMap<>(space.defaults());
        settings.keySet().removeIf(key -> !Space.isTopicSetting(key));
        return Stream.of(Space.PARTITIONS, Space.REPLICATION_FACTOR)
                .filter(key -> !space.defaults().getOrDefault(key, "1").matches("[1-9]\\d{0,3}"))
                .findFirst()
                .map(key -> "the default of " + key + " must be a number from 1 to 9999")
                .or(() -> space.rules().stream()
                        .flatMap(rule -> AclBindings.validationErrorAsNew(AclBindings.of(rule)).stream())
                        .findFirst())
                .or(() -> TopicSettings.validationError(
                        broker.image(),
                        space.prefix(),
                        settings,
                        Map.of(),
                        settings,
                        broker.nodeSettings().inForce()));
    }
}
