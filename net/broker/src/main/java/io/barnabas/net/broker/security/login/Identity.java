package io.barnabas.net.broker.security.login;

import io.barnabas.metadata.rules.access.PossibleGroups;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.tls.ListenerTls;
import java.util.List;
import java.util.Set;

/**
 * An authenticated user.
 *
 * @param principal such as {@code User:anna}
 * @param groups the principals of the groups in the user's token, such as {@code Group:ops}, and {@link PossibleGroups}
 */
public record Identity(String principal, Set<String> groups) {

    public static final Identity ANONYMOUS = of(ListenerTls.ANONYMOUS);

    public Identity {
        groups = Set.copyOf(groups);
    }

    /** Returns a user without groups. */
    public static Identity of(String principal) {
        return new Identity(principal, Set.of());
    }

    /** Returns the principal without its type. */
    public String name() {
        return principal.substring(principal.indexOf(':') + 1);
    }

    /** Returns the sorted names of the groups that the user is known to be in. */
    public List<String> groupNames() {
        return groups.stream()
                .filter(group -> !PossibleGroups.isEntry(group))
                .map(group -> group.substring(PrincipalText.GROUP.length()))
                .sorted()
                .toList();
    }
}
