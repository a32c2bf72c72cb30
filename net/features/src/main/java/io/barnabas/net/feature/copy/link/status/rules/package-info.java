/** Decides the status of a link from the reports of the nodes and from its checkpoint. */
@NullMarked
package io.barnabas.net.feature.copy.link.status.rules;

import org.jspecify.annotations.NullMarked;
