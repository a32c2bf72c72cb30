package io.barnabas.tables;

import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.Stage;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.Lineup;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One round for a topic. It finds or creates the build that serves, and the one that is to replace it, and converts both. The second
 * replaces the first when it has caught up, and if it lacks rows, only after the user's confirmation.
 */
record ConversionRound(ConversionContext context, UpkeepSchedule schedule) {

    Outcome run() throws IOException {
        TableStore store = context.tables();
        Lineup lineup = store.lineup(context.topic());
        StoredBuild unused = store.unused(context.topic(), lineup.nextNumber());
        Optional<StoredBuild> build =
                lineup.serving().filter(found -> !found.hint().equals(TableStore.DELETING));
        TableVersion serving = null;
        IOException failure = null;
        try {
            serving = build.isEmpty() ? null : open(build.get(), Set.of());
        } catch (IOException e) {
            failure = e;
        }
        Set<Notice> inherited = EnumSet.noneOf(Notice.class);
        if (serving != null && isOfLog(serving) && context.settings().mode().equals(TopicConfigs.TABLE_LATEST)) {
            inherited.addAll(serving.state().noticesSince(0));
            inherited.retainAll(Set.of(Notice.MOVED_KEYS, Notice.KEY_FORMS));
        }
        TableVersion staged;
        try {
            staged = lineup.staged().isEmpty() ? null : open(lineup.staged().get(), inherited);
        } catch (IOException e) {
            return alone(serving, "its rebuild cannot be read: " + Work.problem(e));
        }
        if (staged != null
                && isOfLog(staged)
                && staged.state().hasMode(context.settings().mode())) {
            return withRebuild(serving, failure, staged);
        } else if (failure != null) {
            throw failure;
        } else if (serving == null || !isOfLog(serving)) {
            store.changeStage(unused, _ -> Stage.SERVING);
            serving = TableVersion.create(context, unused, Set.of());
        } else if (!serving.state().hasMode(context.settings().mode())) {
            store.changeStage(unused, _ -> Stage.BUILDING);
            return withRebuild(serving, null, TableVersion.create(context, unused, inherited));
        }
        return new BuildRound(context, schedule, serving).run();
    }

    private Outcome alone(@Nullable TableVersion serving, String problem) throws IOException {
        return serving == null || !isOfLog(serving)
                ? Outcome.failed(problem)
                : new BuildRound(context, schedule, serving).run().withProblem(problem);
    }

    private TableVersion open(StoredBuild build, Set<Notice> inherited) throws IOException {
        return build.hint().equals(TableStore.REQUESTED)
                ? TableVersion.create(context, build, inherited)
                : TableVersion.read(context, build);
    }

    private boolean isOfLog(TableVersion table) {
        return table.state().source().equals(context.order().topic().source());
    }

    /** @param failure why the serving build cannot be read, which a rebuild may be the remedy for */
    private Outcome withRebuild(@Nullable TableVersion serving, @Nullable IOException failure, TableVersion staged)
            throws IOException {
        Outcome old = Outcome.failed(failure == null ? "" : Work.problem(failure));
        TableVersion replaced = null;
        if (serving != null && isOfLog(serving)) {
            // It comes first, so the rebuild then reads at least as far.
            try {
                BuildRound round = new BuildRound(context, schedule, serving);
                old = round.run();
                replaced = round.table();
            } catch (IOException | RuntimeException e) {
                old = Outcome.failed(Work.problem(e));
            }
        }
        BuildRound round = new BuildRound(context, schedule, staged);
        Outcome rebuilt = round.run();
        Stage stage = context.tables().stage(staged.build());
        if (rebuilt.isComplete()
                && !rebuilt.notices().contains(Notice.RECHECKING)
                && (stage.step() != Stage.Step.UNCONFIRMED || round.hadUpkeep())) {
            long lacking = stage.equals(Stage.CONFIRMED)
                            || (replaced == null && old.problem().isEmpty())
                    ? 0
                    : new RebuildLoss(context, round.table()).rowsOf(replaced);
            context.node().requirePermission(false, Map.of());
            context.tables()
                    .changeStage(
                            staged.build(),
                            present -> lacking == 0 || present.equals(Stage.CONFIRMED) || present.equals(Stage.SERVING)
                                    ? Stage.SERVING
                                    : new Stage(Stage.Step.UNCONFIRMED, lacking));
            stage = context.tables().stage(staged.build());
        }
        if (stage.equals(Stage.SERVING)) {
            return rebuilt;
        }
        Set<Notice> notices = EnumSet.noneOf(Notice.class);
        notices.addAll(old.notices());
        if (stage.step() == Stage.Step.UNCONFIRMED) {
            notices.add(Notice.UNCONFIRMED_REBUILD);
        }
        return new Outcome(
                rebuilt.problem().isEmpty() ? old.problem() : "its rebuild has a problem: " + rebuilt.problem(),
                old.isComplete(),
                old.hasMore() || rebuilt.hasMore(),
                old.offsetsLeft(),
                old.totals() == null ? rebuilt.totals() : old.totals(),
                old.lastGapMs(),
                notices,
                null,
                null);
    }
}
