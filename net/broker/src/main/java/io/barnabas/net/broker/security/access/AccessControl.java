package io.barnabas.net.broker.security.access;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.AclDecision;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.PossibleGroups;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.security.AccessQuestion;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Authorizes clients by the cluster's access rules (ACLs). */
public final class AccessControl {

    private static final RefusalLog AUDIT = new RefusalLog(LoggerFactory.getLogger("io.barnabas.audit"), Level.INFO);

    /** The resource name with which Kafka checks whether a client may access any resource of a kind. */
    private static final String SOME_NAME = "hardcode";

    private final Settings settings;
    private final Supplier<AccessRules> rules;
    private final Function<String, Optional<String>> originals;
    private final UnaryOperator<String> governing;
    private final PendingSafeguards pending;

    /**
     * How the access rules are applied.
     *
     * @param enforced whether they are applied at all
     * @param superUsers {@code super.users}, as {@code User:name}; no rule restricts them
     * @param openWithoutRules {@code allow.everyone.if.no.acl.found}
     */
    public record Settings(boolean enforced, Set<String> superUsers, boolean openWithoutRules) {

        /** No access rules. */
        public static final Settings NONE = new Settings(false, Set.of(), false);
    }

    public AccessControl(Settings settings, Supplier<AccessRules> rules) {
        this(settings, rules, _ -> Optional.empty(), UnaryOperator.identity());
    }

    /**
     * @param originals gives, for a topic that holds records taken from another topic, the name of that one. Reading them needs
     *     permission for both, since a rule with a wildcard or a prefix may cover only the first.
     * @param governing gives the topic whose rules alone hold for a topic: its target for a schedule topic, and else itself
     */
    public AccessControl(
            Settings settings,
            Supplier<AccessRules> rules,
            Function<String, Optional<String>> originals,
            UnaryOperator<String> governing) {
        this(settings, rules, originals, governing, PendingSafeguards.NONE);
    }

    private AccessControl(
            Settings settings,
            Supplier<AccessRules> rules,
            Function<String, Optional<String>> originals,
            UnaryOperator<String> governing,
            PendingSafeguards pending) {
        this.pending = pending;
        this.governing = governing;
        this.settings = settings;
        this.rules = rules;
        this.originals = originals;
    }

    /** Returns this access control for a node that may not enforce everything yet. */
    public AccessControl with(PendingSafeguards postponed) {
        return new AccessControl(settings, rules, originals, governing, postponed);
    }

    public PendingSafeguards pending() {
        return pending;
    }

    /** Returns a client's permissions by the rules as they are now. */
    public Access of(Identity user, InetSocketAddress remote) {
        return !settings.enforced() || settings.superUsers().contains(user.principal())
                ? Access.OPEN
                : new Ruled(
                        rules.get(),
                        AccessQuestion.caller(user.principal(), user.groups(), remote.getAddress()),
                        remote,
                        true);
    }

    /** Whether a topic has no rules of its own, because those of its target hold. */
    public boolean isSchedule(String topic) {
        return !governing.apply(topic).equals(topic);
    }

    /** Returns the access control as it would be after a change of the rules. */
    public AccessControl after(List<AccessRule> added, List<AccessRule> removed) {
        return new AccessControl(settings, () -> rules.get().with(added, removed), originals, governing, pending);
    }

    private final class Ruled implements Access {
        private final AccessRules current;
        private final AccessRules.Caller caller;
        private final InetSocketAddress remote;
        private final boolean audited;

        Ruled(AccessRules current, AccessRules.Caller caller, InetSocketAddress remote, boolean audited) {
            this.current = current;
            this.caller = caller;
            this.remote = remote;
            this.audited = audited;
        }

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            if (!judge(operation, kind, name)) {
                return false;
            }
            Optional<String> original = operation == Operation.READ && kind == ResourceKind.TOPIC
                    ? originals.apply(name)
                    : Optional.empty();
            return original.isEmpty() || judge(operation, kind, original.get());
        }

        private boolean judge(Operation operation, ResourceKind kind, String asked) {
            String name = kind == ResourceKind.TOPIC ? governing.apply(asked) : asked;
            AclDecision verdict = current.judge(caller, operation, kind, name);
            boolean allowed = isAllowed(verdict);
            if (allowed) {
                return true;
            }
            boolean isTolerated = isOnlyLogged(operation, kind);
            if (audited && isTolerated) {
                pending.note(
                        List.of(caller.principal(), operation, kind, name),
                        remote,
                        () -> explain(what(operation, kind, name), verdict));
            } else if (audited) {
                String what = what(operation, kind, name);
                AUDIT.refused(what, remote, explain(what, verdict));
            }
            return isTolerated;
        }

        /**
         * Whether a denial is postponed. Whatever could give a client lasting permissions is denied from the start. So is a quiet check
         * whether a permission on the cluster replaces those on topics, which would then not be checked and logged.
         */
        private boolean isOnlyLogged(Operation operation, ResourceKind kind) {
            // The description of a token has its secret.
            return pending.has(Safeguard.ACLS)
                    && kind != ResourceKind.DELEGATION_TOKEN
                    && switch (operation) {
                        case ALTER_CONFIGS, CREATE_TOKENS, DESCRIBE_TOKENS -> false;
                        case ALTER -> kind != ResourceKind.CLUSTER;
                        case CREATE, CLUSTER_ACTION -> audited || kind != ResourceKind.CLUSTER;
                        default -> true;
                    };
        }

        private boolean isAllowed(AclDecision verdict) {
            return switch (verdict) {
                case AclDecision.ByRule(AccessRule rule) -> rule.allows();
                case AclDecision.NoRule(boolean resourceHasRules) -> settings.openWithoutRules() && !resourceHasRules;
            };
        }

        private String what(Operation operation, ResourceKind kind, String name) {
            return caller.principal() + " may not " + operation + " " + new ResourcePattern(kind, false, name);
        }

        private String explain(String what, AclDecision verdict) {
            String why = switch (verdict) {
                case AclDecision.ByRule(AccessRule rule) -> "the matching ACL is: " + rule;
                case AclDecision.NoRule ignored -> "no ACL allows it";
            };
            if (caller.groups().contains(PossibleGroups.ALL)) {
                why += "; the user's groups cannot be read from the token";
            }
            return what + " from " + remote.getAddress().getHostAddress() + ": " + why;
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return isOnlyLogged(operation, kind)
                    || isAllowed(current.judge(caller, operation, kind, SOME_NAME))
                    || current.allowsAny(caller, operation, kind);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the rules are immutable, and comparing all of them would take too long
        public boolean isSameAs(Access other) {
            return other instanceof Ruled that
                    && current == that.current
                    && settings.equals(that.settings())
                    && caller.principal().equals(that.caller.principal())
                    && caller.groups().equals(that.caller.groups())
                    && remote.getAddress().equals(that.remote.getAddress());
        }

        @Override
        public Access now() {
            return new Ruled(rules.get(), caller, remote, audited);
        }

        private Settings settings() {
            return settings;
        }

        @Override
        public Access quietly() {
            return new Ruled(current, caller, remote, false);
        }
    }
}
