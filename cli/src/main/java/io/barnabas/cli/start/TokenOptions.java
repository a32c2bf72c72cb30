package io.barnabas.cli.start;

import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a new node the join token of a secure cluster. */
final class TokenOptions {

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            interactive = true,
            arity = "0..1",
            prompt = "Join token (from 'barnabas quorum join-token'): ",
            description = "The token from 'barnabas quorum join-token', for a new node of a secure cluster. Omit"
                    + " the value to be prompted for it, which keeps it out of the process list.")
    private @Nullable String token;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "Read the join token from this file. The file is read only on the node's first start.")
    private @Nullable Path file;

    Optional<JoinToken> read() {
        try {
            return Optional.ofNullable(file == null ? token : UserText.decode(Files.readAllBytes(file)))
                    .map(JoinToken::decode);
        } catch (IOException e) {
            throw new CommandFailedException("cannot read the join token from " + file + ": " + Failures.line(e), e);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }
}
