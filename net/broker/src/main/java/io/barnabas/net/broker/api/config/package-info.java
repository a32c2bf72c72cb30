/** Handlers of the settings of topics, nodes and groups. */
@NullMarked
package io.barnabas.net.broker.api.config;

import org.jspecify.annotations.NullMarked;
