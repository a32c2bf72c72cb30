/**
 * The history of a cluster. Each node records what it does and sees, passes it on to the others, and keeps all events in a
 * file. None of this needs the metadata quorum, so it goes on during an outage.
 */
@NullMarked
package io.barnabas.net.feature.events;

import org.jspecify.annotations.NullMarked;
