package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;

/** Applies the commands about delegation tokens. */
final class DelegationTokenRules {

    /** The most valid tokens of a cluster: every user may create them, and every node holds all in memory. */
    static final int MAX_TOKENS = 20_000;

    static final int MAX_TOKENS_OF_REQUESTER = 5_000;

    private DelegationTokenRules() {}

    static Outcome create(MetadataImage image, DelegationToken token) {
        Security security = image.security();
        if (security.tokens().containsKey(token.id())) {
            // The proposal was repeated because its answer was lost.
            return done(image, security);
        }
        if (isFull(security, token.requester())) {
            security = withoutExpired(security, token.issuedMs());
            if (isFull(security, token.requester())) {
                return new Outcome.Refused(
                        Refusal.POLICY_VIOLATION,
                        "a cluster can have at most " + MAX_TOKENS + " delegation tokens, and at most "
                                + MAX_TOKENS_OF_REQUESTER + " per requester; expire the tokens that are not needed");
            }
        }
        return done(image, security.withToken(token));
    }

    private static boolean isFull(Security security, String requester) {
        long own = security.tokens().values().stream()
                .filter(token -> token.requester().equals(requester))
                .count();
        return own >= MAX_TOKENS_OF_REQUESTER || security.tokens().size() >= MAX_TOKENS;
    }

    static Outcome setExpiry(MetadataImage image, MetadataCommand.SetDelegationTokenExpiry set) {
        Security security = image.security();
        DelegationToken token = security.tokens().get(set.id());
        if (token == null) {
            return new Outcome.Refused(Refusal.DELEGATION_TOKEN_NOT_FOUND, "there is no token " + set.id());
        }
        if (!token.isRenewableBy(set.principal())) {
            return new Outcome.Refused(
                    Refusal.DELEGATION_TOKEN_OWNER_MISMATCH,
                    "only its owner and its renewers may change token " + set.id());
        }
        if (set.periodMs() < 0) {
            return done(image, security.withoutTokens(List.of(token.id())));
        }
        return token.isExpired(set.nowMs())
                ? new Outcome.Refused(Refusal.DELEGATION_TOKEN_EXPIRED, "token " + set.id() + " has expired")
                : done(image, security.withToken(token.validFor(set.nowMs(), set.periodMs())));
    }

    static Outcome removeExpired(MetadataImage image, long nowMs) {
        return done(image, withoutExpired(image.security(), nowMs));
    }

    private static Security withoutExpired(Security security, long nowMs) {
        return security.withoutTokens(security.tokens().values().stream()
                .filter(token -> token.isExpired(nowMs))
                .map(DelegationToken::id)
                .toList());
    }

    private static Outcome done(MetadataImage image, Security security) {
        return new Outcome.Changed(image.withSecurity(security), new CommandReply.Done());
    }
}
