package io.barnabas.net.broker.security.login;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A condition on which access was granted. It is checked for every request and on any thread, so it reads only this node's memory. */
@FunctionalInterface
public interface Validity {

    Validity ALWAYS = Optional::empty;

    /** Returns why the condition no longer holds; empty while it does. */
    Optional<String> revocation();

    static Validity asLongAs(BooleanSupplier holds, String reason) {
        return () -> holds.getAsBoolean() ? Optional.empty() : Optional.of(reason);
    }

    /** Returns a validity that ends after a time, whatever happens to the system clock. */
    static Validity lasting(Duration time, String reason) {
        long sinceNs = System.nanoTime();
        long lengthNs = TimeUnit.NANOSECONDS.convert(time);
        return asLongAs(() -> System.nanoTime() - sinceNs < lengthNs, reason);
    }
}
