package io.barnabas.chaos.rules.linear;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Result;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that creating, deleting, configuring and describing topics is linearizable. See {@link LinearObjects} for time
 * and memory. A config change with an unknown result is left out if its value was never read. A client must not record
 * a read from a node that may be behind.
 */
public final class LinearTopics extends LinearObjects<TopicState> {

    /**
     * Creates the checker of all topics that are created in the run.
     *
     * @param maxSteps the search limit for one topic, after which the result is undecided; a million steps take about a
     *     second
     */
    public LinearTopics(long maxSteps) {
        super(new TopicModel(), maxSteps);
    }

    @Override
    public String promise() {
        return "metadata reflects the last change";
    }

    @Override
    Optional<String> object(Call call) {
        return switch (call) {
            case Call.CreateTopic create -> Optional.of("topic " + create.topic());
            case Call.DeleteTopic delete -> Optional.of("topic " + delete.topic());
            case Call.SetConfig set -> Optional.of("topic " + set.topic());
            case Call.Describe describe -> Optional.of("topic " + describe.topic());
            default -> Optional.empty();
        };
    }

    @Override
    List<Operation> relevant(List<Operation> history) {
        Set<Map.Entry<String, String>> seen = new HashSet<>();
        for (Operation operation : history) {
            if (operation.result() instanceof Result.Ok(Answer.TopicDescription description)) {
                seen.addAll(description.configs().entrySet());
            }
        }
        return history.stream()
                .filter(operation -> switch (operation.result()) {
                    case Result.Ok ok -> true;
                    case Result.Failed(String error) -> TopicModel.tells(error);
                    case Result.Unknown unknown -> mayMatter(operation.call(), seen);
                })
                .toList();
    }

    private static boolean mayMatter(Call call, Set<Map.Entry<String, String>> seen) {
        return switch (call) {
            case Call.Describe describe -> false;
            case Call.SetConfig set -> set.value() == null || seen.contains(Map.entry(set.name(), set.value()));
            default -> true;
        };
    }
}
