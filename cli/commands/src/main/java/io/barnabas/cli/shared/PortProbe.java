package io.barnabas.cli.shared;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds out which addresses accept connections. */
final class PortProbe {

    static final int TIMEOUT_MS = 2_000;

    /** How much later than the first address another may answer; above the round trip between continents. */
    private static final int GRACE_MS = 300;

    enum Answer {
        ACCEPTED,
        /** The connection is refused, or there is no route. */
        REFUSED,
        /** The machine is switched off, unreachable or very busy. */
        NONE
    }

    private PortProbe() {}

    static Answer ask(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, TIMEOUT_MS);
            return Answer.ACCEPTED;
        } catch (SocketTimeoutException e) {
            return Answer.NONE;
        } catch (IOException e) {
            return Answer.REFUSED;
        }
    }

    /** Asks all addresses at once, and returns their answers in the same order, soon after the first has accepted. */
    static List<Answer> askAll(List<InetSocketAddress> addresses) {
        return askAll(addresses, PortProbe::ask, Answer.ACCEPTED::equals).stream()
                .map(answer -> answer.orElse(Answer.NONE))
                .toList();
    }

    /** The same for any question. An answer is empty if it has not come soon after the first good one. */
    static <T, A> List<Optional<A>> askAll(List<T> addresses, Function<T, A> question, Predicate<A> isGood) {
        List<CompletableFuture<Optional<A>>> answers = addresses.stream()
                .map(address -> CompletableFuture.supplyAsync(
                        () -> Optional.of(question.apply(address)), Thread::startVirtualThread))
                .toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
        for (CompletableFuture<Optional<A>> answer : answers) {
            var _ = answer.thenApply(given -> given.filter(isGood).isPresent()
                    ? all.completeOnTimeout(null, GRACE_MS, TimeUnit.MILLISECONDS)
                    : all);
        }
        all.join();
        return answers.stream().map(answer -> answer.getNow(Optional.empty())).toList();
    }
}
