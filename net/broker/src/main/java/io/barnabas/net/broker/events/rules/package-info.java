/** Events, and the rule by which similar ones become one. */
@NullMarked
package io.barnabas.net.broker.events.rules;

import org.jspecify.annotations.NullMarked;
