package io.barnabas.metadata;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Marks a test that mostly waits for a quorum of its own, and so may run beside other tests of its class. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = RunsConcurrently.ALL_QUORUMS, mode = ResourceAccessMode.READ)
@interface RunsConcurrently {

    /** A test that must run alone in such a class takes this lock with {@link ResourceLock}. */
    String ALL_QUORUMS = "all quorums of this process";
}
