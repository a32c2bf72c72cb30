package io.barnabas.net.admin.message;

import java.util.UUID;

/**
 * An object that one node has just written to a store, and that the others find only if they share that store.
 *
 * @param id is drawn for each check, so that nothing which an earlier one has left can pass for the object
 */
public record StoreToken(String url, UUID id) {}
