package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.UserChange;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.net.common.text.PrincipalText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The users that lose their last password by a change. Their delegation tokens go first, so that a failed removal can be repeated. */
public record RemovedUsers(Set<String> principals) {

    public static RemovedUsers by(List<UserChange> changes, Security before) {
        Security after = before;
        for (UserChange change : changes) {
            after = after.withUser(change.user(), change.mechanism(), change.proof());
        }
        Set<String> remaining = after.users().keySet();
        return new RemovedUsers(changes.stream()
                .filter(change -> !remaining.contains(change.user()))
                .map(change -> PrincipalText.USER + change.user())
                .collect(Collectors.toSet()));
    }

    /** Returns the commands that revoke the tokens which these users own or have requested. */
    public List<MetadataCommand> revocations(Security security, long nowMs) {
        return security.tokens().values().stream()
                .filter(token -> principals.contains(token.owner()) || principals.contains(token.requester()))
                .<MetadataCommand>map(
                        token -> new MetadataCommand.SetDelegationTokenExpiry(token.id(), token.owner(), nowMs, -1))
                .toList();
    }
}
