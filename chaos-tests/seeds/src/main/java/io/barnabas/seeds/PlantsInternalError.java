package io.barnabas.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares the internal errors that a test class causes on purpose. {@link NoInternalErrors} still fails it on all others. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface PlantsInternalError {

    /** A part of the message of each planted exception. */
    String[] value();
}
