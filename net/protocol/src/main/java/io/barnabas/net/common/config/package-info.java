/**
 * The settings of nodes, topics and groups, a {@link Setting} each. The settings pages in
 * {@code docs/reference} and {@code conf/node.properties} are generated from them.
 */
@NullMarked
package io.barnabas.net.common.config;

import org.jspecify.annotations.NullMarked;
