package io.barnabas.metadata.rules.access;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The users, access rules, quotas and delegation tokens of a cluster.
 *
 * @param users the credentials that stand for each user's password, by user name and SASL mechanism
 * @param tokens the delegation tokens by id
 */
public record Security(
        PSortedMap<String, Map<String, String>> users,
        AccessRules rules,
        Quotas quotas,
        PSortedMap<String, DelegationToken> tokens) {

    public static final Security NONE = new Security(TreePMap.empty(), AccessRules.NONE, Quotas.NONE, TreePMap.empty());

    /** Returns this with a user's credential for one mechanism set or removed; a user without any is gone. */
    public Security withUser(String name, String mechanism, Optional<String> proof) {
        Map<String, String> changed = new HashMap<>(users.getOrDefault(name, Map.of()));
        proof.ifPresentOrElse(value -> changed.put(mechanism, value), () -> changed.remove(mechanism));
        return new Security(
                changed.isEmpty() ? users.minus(name) : users.plus(name, Map.copyOf(changed)), rules, quotas, tokens);
    }

    /** Returns this with other rules. */
    public Security withRules(AccessRules next) {
        return new Security(users, next, quotas, tokens);
    }

    /** Returns this with other quotas. */
    public Security withQuotas(Quotas next) {
        return new Security(users, rules, next, tokens);
    }

    /** Returns this with a delegation token added or replaced. */
    public Security withToken(DelegationToken token) {
        return new Security(users, rules, quotas, tokens.plus(token.id(), token));
    }

    /** Returns this without the delegation tokens of these ids. */
    public Security withoutTokens(List<String> ids) {
        return new Security(users, rules, quotas, tokens.minusAll(ids));
    }
}
