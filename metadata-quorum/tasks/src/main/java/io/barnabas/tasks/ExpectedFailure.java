package io.barnabas.tasks;

/** Marks an unchecked exception that correct code throws, such as a refusal. It is not an {@linkplain InternalErrors internal error}. */
public interface ExpectedFailure {}
