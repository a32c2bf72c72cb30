package io.barnabas.cli.shared;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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
        List<CompletableFuture<Answer>> answers = addresses.stream()
                .map(address -> CompletableFuture.supplyAsync(() -> ask(address), Thread::startVirtualThread))
                .toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
        for (CompletableFuture<Answer> answer : answers) {
            var _ = answer.thenApply(given ->
                    given == Answer.ACCEPTED ? all.completeOnTimeout(null, GRACE_MS, TimeUnit.MILLISECONDS) : all);
        }
        all.join();
        return answers.stream().map(answer -> answer.getNow(Answer.NONE)).toList();
    }
}
