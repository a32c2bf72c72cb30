/** The events that follow from changes of the metadata. */
@NullMarked
package io.barnabas.net.feature.events.rules;

import org.jspecify.annotations.NullMarked;
