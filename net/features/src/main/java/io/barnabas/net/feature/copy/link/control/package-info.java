/** Creates, changes and deletes links for an operator, after checking the source from the nodes. */
@NullMarked
package io.barnabas.net.feature.copy.link.control;

import org.jspecify.annotations.NullMarked;
