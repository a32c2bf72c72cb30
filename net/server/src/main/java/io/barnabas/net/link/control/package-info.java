/** Creates, changes and deletes links for an operator, after checking the source from the nodes. */
@NullMarked
package io.barnabas.net.link.control;

import org.jspecify.annotations.NullMarked;
