/** Reads and checks the settings that a node starts with. {@link io.barnabas.net.node.settings.NodeConfig} is the result. */
@NullMarked
package io.barnabas.net.node.settings;

import org.jspecify.annotations.NullMarked;
