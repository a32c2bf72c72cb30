package io.barnabas.net.broker.http;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.Validity;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The login of one HTTP request, and the permissions that it has used. The request ends when one of them is revoked, so a page checks
 * a permission once, however long it runs and whatever it caches.
 */
public final class Grants implements Validity {

    private final Login login;
    private final Set<Permission> used = new HashSet<>();

    /** The rules that are known to allow all that was used. */
    private Optional<Access> checked = Optional.empty();

    private record Permission(Operation operation, ResourceKind kind, String name) {}

    Grants(Login login) {
        this.login = login;
    }

    Login login() {
        return login;
    }

    /** Returns permissions that follow the rules as they change, and that note here what they allow. */
    synchronized Access tracking(Access access) {
        if (access.equals(Access.OPEN)) {
            return access;
        }
        checked = checked.or(() -> Optional.of(access));
        return new Tracking(access);
    }

    @Override
    public Optional<String> revocation() {
        return login.revocation().or(this::lostPermission);
    }

    private synchronized Optional<String> lostPermission() {
        Optional<Access> changed = checked.map(Access::now).filter(now -> !now.isSameAs(checked.orElseThrow()));
        if (changed.isPresent()) {
            for (Permission one : used) {
                if (!changed.get().allows(one.operation(), one.kind(), one.name())) {
                    return Optional.of("a permission of this request was revoked");
                }
            }
            checked = changed;
        }
        return Optional.empty();
    }

    /** Refuses to go on with a request after a revocation. */
    public void require() throws RefusedException {
        Optional<String> reason = revocation();
        if (reason.isPresent()) {
            throw new RefusedException(login.revocation().isPresent() ? 401 : 403, reason.get());
        }
    }

    private synchronized boolean use(Access access, Permission one) {
        boolean isAllowed = access.now().allows(one.operation(), one.kind(), one.name());
        if (isAllowed) {
            used.add(one);
        }
        return isAllowed;
    }

    private final class Tracking implements Access {

        private final Access access;

        Tracking(Access access) {
            this.access = access;
        }

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return use(access, new Permission(operation, kind, name));
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return access.now().allowsAny(operation, kind);
        }

        @Override
        public Access quietly() {
            return new Tracking(access.quietly());
        }
    }
}
