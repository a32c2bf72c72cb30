package io.barnabas.net.admin.message;

/** The value of a request that has no arguments. */
public enum Nothing {
    INSTANCE
}
