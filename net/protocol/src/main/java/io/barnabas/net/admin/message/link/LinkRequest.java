package io.barnabas.net.admin.message.link;

import io.barnabas.net.admin.message.Nothing;

/**
 * A request about a link.
 *
 * @param name the link's name; empty for a request about all links
 * @param body the arguments, which may include a password
 */
public record LinkRequest<B>(String name, B body) {

    public static LinkRequest<Nothing> of(String name) {
        return new LinkRequest<>(name, Nothing.INSTANCE);
    }

    public static <B> LinkRequest<B> of(String name, B body) {
        return new LinkRequest<>(name, body);
    }

    /** Leaves out the body. */
    @Override
    public String toString() {
        return "link " + name;
    }
}
