package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.tasks.Callbacks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** Sends requests to this node's group coordinator, and cancels them when the client has disconnected. */
public final class Coordination {

    private final GroupCoordinator groups;

    public Coordination(GroupCoordinator groups) {
        this.groups = groups;
    }

    /** Sends a request, and makes the answer from the one type of response that the request has, or from the refusal. */
    public <R extends GroupResponse, A> CompletableFuture<A> ask(
            GroupRequest request, Class<R> expected, Function<R, A> done, Function<GroupResponse.Failed, A> refused) {
        return ask(
                request,
                response -> response instanceof GroupResponse.Failed failed
                        ? refused.apply(failed)
                        : done.apply(expected.cast(response)));
    }

    /** Sends a request, and makes the answer from any response. */
    public <A> CompletableFuture<A> ask(GroupRequest request, Function<GroupResponse, A> answer) {
        CompletableFuture<GroupResponse> asked = groups.submit(request);
        CompletableFuture<A> answered = asked.thenApply(answer);
        Callbacks.whenComplete(answered, (done, error) -> {
            if (answered.isCancelled()) {
                asked.cancel(false);
            }
        });
        return answered;
    }

    /** Combines the answers for several groups, in the order of the request, once all are complete. */
    public static <A> CompletableFuture<List<A>> all(List<CompletableFuture<A>> answers) {
        CompletableFuture<List<A>> all = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
        Callbacks.whenComplete(all, (done, error) -> {
            if (all.isCancelled()) {
                answers.forEach(answer -> answer.cancel(false));
            }
        });
        return all;
    }

    /** Finds a topic whose offsets are committed. Newer versions of the requests name it by its id. */
    static Optional<TopicInfo> topic(MetadataImage image, boolean byId, String name, Uuid id) {
        return byId ? image.readableTopic(TopicIds.toJava(id)) : image.readableTopic(name);
    }

    /** Returns a string of Kafka's, which is null when absent. */
    public static Optional<String> present(String value) {
        return Optional.ofNullable(value);
    }
}
